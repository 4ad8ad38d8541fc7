#pragma once

#include "actors/library/catalogue_store.hpp"
#include "actors/library/slot_sets.hpp"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::home {

inline constexpr std::string_view various_artists = "Various Artists";

/// AlbumCredits decides whose album a track is on. Tracks that have an album tag but no album
/// artist are judged together, as a cluster: those with one album title in one folder or in its
/// disc folders. Call `put` or `erase` for each changed track, then `settle`, then `credit`.
class AlbumCredits {
 public:
  void put(const CatalogueStore& store, Slot track);
  void erase(Slot track) { move(track, no_slot); }
  /// Returns the tracks of the clusters whose credit changed.
  [[nodiscard]] std::vector<Slot> settle(const CatalogueStore& store);
  /// The album artist, as a tag that may name several artists or none.
  [[nodiscard]] std::string_view credit(const CatalogueStore& store, Slot track) const;

 private:
  struct Cluster {
    std::map<std::string, Slot>::iterator name;
    std::string artist;  ///< Empty: each track is on an album of its own artist.
  };

  void move(Slot track, Slot cluster);

  std::map<std::string, Slot> by_name_;
  std::vector<Cluster> clusters_;
  std::vector<Slot> free_;
  SlotSets tracks_;
  std::set<Slot> unsettled_;
};

}  // namespace hearth::home
