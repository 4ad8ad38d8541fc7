#pragma once
// Whether two files hold the same recording. docs/dev/formats/personal.md has the rules.

#include "actors/library/entries/slot.hpp"
#include "messages/home/catalogue_events.hpp"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

inline constexpr std::string_view recording_id_tag = "musicbrainz_recording_id";

/// Recording is what tells one song, film or photo from another. Its texts are folded.
struct Recording {
  Recording(const CatalogueStore& store, Slot slot);

  /// Without an artist or album, the title is usually the file's name, which proves little.
  [[nodiscard]] bool is_tagged() const { return !artist.empty() || !album.empty(); }

  ItemKind kind;
  bool has_card;  ///< It is a film or an episode that may have versions: see heirs.hpp.
  std::uint64_t fingerprint;
  std::uint64_t disk_key;
  std::uint32_t sound;
  std::uint32_t proof;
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

/// Whether the two have the same bytes or the same sound.
[[nodiscard]] bool have_same_content(const Recording& one, const Recording& other);

/// Whether a share link may follow from a file to the heir that has been found for it.
[[nodiscard]] bool is_upgrade(const CatalogueEntry& former, const CatalogueEntry& heir);

/// What a link to a single file recognises a better copy by. It has no `name` if that is only the
/// file's, without a year, a number or tags.
[[nodiscard]] Work linked_work(const CatalogueStore& store, Slot file);

/// Returns for each of `wanted` the best file among those `candidates` that are in the scope, or
/// `no_slot`. `candidates` may hold any slots.
[[nodiscard]] std::vector<Slot> find_recordings(const std::vector<Recording>& wanted,
                                                const CatalogueStore& store,
                                                const LibraryScope& scope,
                                                const std::vector<Slot>& candidates);

/// Files with any evidence for each other share one of these. Zero stands for none.
[[nodiscard]] std::array<std::uint64_t, 7> lookup_keys(const Recording& file);

}  // namespace hearth::home
