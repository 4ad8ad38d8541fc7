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

/// More tracks than this are no album, and judging them after each change would be slow.
inline constexpr std::size_t album_tracks_max = 2000;

/// AlbumCredits decides whose album a track is on. Tracks are judged together, as a cluster: those
/// with one album title in one folder or in its disc folders. Call `put` and `erase` for the
/// changed entries, then `settle`, then `credit`.
class AlbumCredits {
 public:
  void put(const CatalogueStore& store, const std::vector<Slot>& files);
  void erase(Slot track) { move(track, no_slot); }
  /// Returns the tracks of the clusters whose credit changed.
  [[nodiscard]] std::vector<Slot> settle(const CatalogueStore& store);
  /// The album artist, as a tag that may name several artists or none.
  [[nodiscard]] std::string_view credit(const CatalogueStore& store, Slot track) const;
  /// The same, but an album artist tag always counts, and counts for no other track.
  [[nodiscard]] std::string_view own_credit(const CatalogueStore& store, Slot track) const;

 private:
  friend struct ImageMembers;

  struct Cluster {
    std::size_t name_hash = 0;
    std::string artist;  ///< Of the tracks without an album artist tag. Empty: each has its own.
    std::string common;  ///< Of all tracks, if they are one album although their tags differ.
  };

  void move(Slot track, Slot cluster);

  SlotIndex by_name_;
  std::deque<Cluster> clusters_;
  std::vector<Slot> free_;
  SlotSets tracks_;
  std::set<Slot> unsettled_;
};

}  // namespace hearth::home
