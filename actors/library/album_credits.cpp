#include "actors/library/album_credits.hpp"

#include "actors/library/tag_values.hpp"
#include "actors/library/text_folding.hpp"

#include <algorithm>
#include <cstdint>
#include <tuple>
#include <utility>

namespace hearth::home {

namespace {

/// More tracks than this are no album, and judging them after each change would be slow.
constexpr std::size_t cluster_tracks_max = 2000;

std::string cluster_name(const CatalogueStore& store, const StoredEntry& track) {
  const auto [above, own] = split_path(store.text(track.directory));
  const auto folder = split_disc(own).rest;
  auto name = store.text(track.folder);
  name.append(1, '\0')
      .append(above)
      .append(above.empty() || folder.empty() ? "" : "/")
      .append(folder);
  return name.append(1, '\0').append(caseless(album_title(store.text(track.album))));
}

struct ArtistShare {
  std::string_view name;
  std::size_t tracks = 0;
};

std::string cluster_artist(const CatalogueStore& store, const std::vector<Slot>& tracks) {
  if (tracks.empty() || tracks.size() > cluster_tracks_max) {
    return {};
  }
  if (std::ranges::any_of(tracks, [&](Slot slot) { return store.at(slot).is_compilation; })) {
    return std::string(various_artists);
  }
  const auto first = store.at(tracks.front()).artist;
  if (std::ranges::all_of(tracks, [&](Slot slot) { return store.at(slot).artist == first; })) {
    return std::string(main_artist(store.text(first)));
  }
  std::map<std::string, ArtistShare> shares;
  std::map<std::pair<std::uint32_t, std::uint32_t>, const ArtistShare*> numbered;
  std::size_t credited = 0;
  bool numbers_clash = false;
  for (const auto slot : tracks) {
    const auto& track = store.at(slot);
    const auto name = main_artist(store.text(track.artist));
    if (name.empty()) {
      continue;
    }
    auto& share = shares[caseless(name)];
    share = {std::max(share.name, name), share.tracks + 1};
    ++credited;
    const auto* holder =
        numbered.try_emplace({disc_of(store, track), track.track}, &share).first->second;
    numbers_clash = numbers_clash || (track.track != 0 && holder != &share);
  }
  // Two artists with a track 1 each have an album each, unless there are so many artists that this
  // is a compilation whose discs are not tagged.
  if (shares.empty() || (numbers_clash && (shares.size() < 6 || shares.size() * 2 < credited))) {
    return {};
  }
  const auto leader = std::ranges::find_if(
      shares, [&](const auto& each) { return each.second.tracks * 4 >= credited * 3; });
  return std::string(leader == shares.end() ? various_artists : leader->second.name);
}

}  // namespace

void AlbumCredits::put(const CatalogueStore& store, Slot track) {
  const auto& entry = store.at(track);
  if (entry.kind != ItemKind::audio || entry.album == TextId::empty ||
      entry.album_artist != TextId::empty) {
    erase(track);
    return;
  }
  const auto [named, is_new] = by_name_.try_emplace(cluster_name(store, entry));
  if (is_new) {
    named->second = take_slot(clusters_, free_);
    clusters_[named->second] = {named, {}};
  }
  move(track, named->second);
}

void AlbumCredits::move(Slot track, Slot cluster) {
  for (const auto changed : {tracks_.assign(track, cluster), cluster}) {
    if (changed != no_slot) {
      unsettled_.insert(changed);
    }
  }
}

std::vector<Slot> AlbumCredits::settle(const CatalogueStore& store) {
  std::vector<Slot> changed;
  for (const auto slot : std::exchange(unsettled_, {})) {
    auto& cluster = clusters_[slot];
    const auto& tracks = tracks_.members(slot);
    if (auto artist = cluster_artist(store, tracks); artist != cluster.artist) {
      cluster.artist = std::move(artist);
      changed.insert(changed.end(), tracks.begin(), tracks.end());
    }
    if (tracks.empty()) {
      by_name_.erase(cluster.name);
      free_.push_back(slot);
    }
  }
  return changed;
}

std::string_view AlbumCredits::credit(const CatalogueStore& store, Slot track) const {
  const auto& entry = store.at(track);
  if (entry.album_artist != TextId::empty) {
    return store.text(entry.album_artist);
  }
  const auto cluster = tracks_.set_of(track);
  if (cluster != no_slot && !clusters_[cluster].artist.empty()) {
    return clusters_[cluster].artist;
  }
  return entry.is_compilation ? various_artists : main_artist(store.text(entry.artist));
}

}  // namespace hearth::home
