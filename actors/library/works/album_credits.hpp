#pragma once

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/slot_sets.hpp"

#include <cstddef>
#include <deque>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

/// For more tracks than this, no album artist or edition is inferred, because that would be slow.
inline constexpr std::size_t album_tracks_max = 2000;

/// AlbumCredits decides the album artist of each track. It evaluates tracks in clusters, which have
/// one album title and lie in one folder or its disc folders. Call `put` and `erase` for the
/// changed entries, then `settle`, then `credit`.
class AlbumCredits {
 public:
  void put(const CatalogueStore& store, const std::vector<Slot>& files);
  void erase(Slot track) { move(track, no_slot); }
  /// Re-infers the album artists after `put` or `erase`. Returns the tracks that may be affected.
  [[nodiscard]] std::vector<Slot> settle(const CatalogueStore& store);
  /// The album artist that the track is filed under. It may name several artists, or be empty.
  [[nodiscard]] std::string_view credit(const CatalogueStore& store, Slot track) const;
  /// Returns the track's own album artist tag, even if the album's other tracks disagree. Without
  /// that tag, returns an artist inferred from the album's untagged tracks or the track itself.
  [[nodiscard]] std::string_view own_credit(const CatalogueStore& store, Slot track) const;

 private:
  friend struct ImageMembers;

  struct Cluster {
    std::size_t name_hash = 0;
    std::string artist;  ///< Inferred for tracks without an album artist tag; may be empty.
    std::string common;  ///< If not empty, the album artist that overrides all tracks' tags.
  };

  void move(Slot track, Slot cluster);

  SlotIndex by_name_;
  std::deque<Cluster> clusters_;
  std::vector<Slot> free_;
  SlotSets tracks_;
  std::set<Slot> unsettled_;
};

}  // namespace hearth::home
