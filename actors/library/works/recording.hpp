#pragma once
// Matches files by recording, so user data follows a replaced file (docs/dev/formats/personal.md).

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

/// Recording holds the facts by which a song, film or photo is recognised in another file. Its tags
/// and file name are stored without case, accents, spaces and punctuation.
struct Recording {
  Recording(const CatalogueStore& store, Slot slot);

  /// Without an artist or album, the title is usually the file's name, which proves little.
  [[nodiscard]] bool is_tagged() const { return !artist.empty() || !album.empty(); }

  ItemKind kind;
  bool has_card;  ///< True for a film or an episode that may have versions in other files.
  std::uint64_t fingerprint;
  std::uint64_t disk_key;
  std::uint32_t sound;
  std::uint32_t proof;  ///< The hash of a photo's picture data, or zero if there is none.
  std::uint64_t pixels;
  std::int64_t arrived_at_ms;  ///< Zero if its media folder's first scan has found it.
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
  std::string_view folder;  ///< The media folder's path. It and `directory` point into the store.
  std::string_view directory;
};

/// Whether a file was overwritten with a different song, film or photo, and not merely edited.
[[nodiscard]] bool is_replaced(const Recording& before, const Recording& after);

[[nodiscard]] bool have_same_content(const Recording& one, const Recording& other);

/// Whether a share link to `former` may switch to `heir`, the file that was found to replace it.
[[nodiscard]] bool is_upgrade(const CatalogueEntry& former, const CatalogueEntry& heir);

/// Returns the identity that a share link to `file` stores to recognise a better copy later. Its
/// `name` is zero if only a file name identifies the file, with no year, episode, id or song tags.
[[nodiscard]] Work linked_work(const CatalogueStore& store, Slot file);

/// Returns for each of `wanted` the best file with the same recording among the `candidates` in
/// `scope`, or `no_slot`. `candidates` may include free slots and folders.
[[nodiscard]] std::vector<Slot> find_recordings(const std::vector<Recording>& wanted,
                                                const CatalogueStore& store,
                                                const LibraryScope& scope,
                                                const std::vector<Slot>& candidates);

/// Returns lookup hashes, of which two files that match as one recording share a nonzero one.
[[nodiscard]] std::array<std::uint64_t, 7> lookup_keys(const Recording& file);

}  // namespace hearth::home
