#pragma once
// Whether two files hold the same recording. docs/dev/formats/personal.md has the rules.

#include "actors/library/library_view.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::home {

inline constexpr std::string_view recording_id_tag = "musicbrainz_recording_id";

/// Recording is what tells one song, film or photo from another. Its texts are folded.
struct Recording {
  Recording(const CatalogueStore& store, Slot slot);

  /// Without an artist or album, the title is usually the file's name, which proves little.
  [[nodiscard]] bool is_tagged() const { return !artist.empty() || !album.empty(); }

  ItemKind kind;
  std::uint64_t fingerprint;
  std::uint64_t disk_key;
  std::uint32_t sound;
  std::uint64_t size;
  std::uint64_t duration_ms;
  std::uint32_t disc;
  std::uint32_t track;
  std::uint32_t year;
  std::optional<std::int64_t> taken_at_s;
  std::string id;
  std::string title;
  std::string artist;
  std::string album;
  std::string stem;
  std::string_view folder;  ///< This and the next point into the store.
  std::string_view directory;
};

/// Whether an item that kept its id holds another recording now.
[[nodiscard]] bool is_replaced(const Recording& before, const Recording& after);

/// Returns for each of `wanted` the best file among those `candidates` that are in the view, or
/// `no_slot`. `candidates` may hold any slots.
[[nodiscard]] std::vector<Slot> find_recordings(const std::vector<Recording>& wanted,
                                                const LibraryView& view,
                                                const std::vector<Slot>& candidates);

/// RecordingIndex finds what an import may mean without a walk through the library for each of
/// its parts. It holds for the store as it was when it was made.
class RecordingIndex {
 public:
  explicit RecordingIndex(const CatalogueStore& store);

  /// All files that `find_recordings` could choose for `wanted`, and perhaps other slots.
  [[nodiscard]] std::vector<Slot> candidates(const std::vector<Recording>& wanted) const;
  /// Returns `no_slot` unless the view has exactly one folder with this title.
  [[nodiscard]] Slot only_folder(std::string_view title, const LibraryView& view) const;

 private:
  using Entry = std::pair<std::uint32_t, Slot>;  ///< The low half of a key, and who has it.

  [[nodiscard]] std::span<const Entry> having(std::uint64_t key) const;

  std::vector<Entry> entries_;  ///< Sorted.
};

}  // namespace hearth::home
