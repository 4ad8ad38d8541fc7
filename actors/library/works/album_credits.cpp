#include "actors/library/works/album_credits.hpp"

#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <tuple>
#include <utility>

namespace hearth::home {

namespace {

std::size_t cluster_hash(const CatalogueStore& store, const StoredEntry& track) {
  return std::hash<std::string>{}(album_folder(store, track)
                                      .append(1, '\0')
                                      .append(tag_key(album_title(store.text(track.album)))));
}

struct ArtistShare {
  std::string_view name;
  std::size_t tracks = 0;
};

/// Infers an album artist for the `tracks` without an album artist tag. Empty if there is none.
std::string cluster_artist(const CatalogueStore& store, std::vector<Slot> tracks) {
  std::erase_if(tracks, [&](Slot slot) { return store.at(slot).album_artist != TextId::empty; });
  if (tracks.empty() || tracks.size() > album_tracks_max) {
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
    auto& share = shares[tag_key(name)];
    share = {std::max(share.name, name), share.tracks + 1};
    ++credited;
    const auto* holder =
        numbered.try_emplace({disc_of(store, track), track.track}, &share).first->second;
    numbers_clash = numbers_clash || (track.track != 0 && holder != &share);
  }
  // Two artists with the same track number suggest separate albums, so no album artist is inferred.
  // The exception is a compilation without disc tags: six or more artists, with few tracks each.
  if (shares.empty() || (numbers_clash && (shares.size() < 6 || shares.size() * 2 < credited))) {
    return {};
  }
  const auto leader = std::ranges::find_if(
      shares, [&](const auto& each) { return each.second.tracks * 4 >= credited * 3; });
  return std::string(leader == shares.end() ? various_artists : leader->second.name);
}

/// Guesses whether `tracks` form one album. No track number may repeat on a disc. Unless
/// `may_have_gaps`, they must also share a release id, or be three or more numbered without gaps.
bool are_one_album(const CatalogueStore& store, const std::vector<Slot>& tracks,
                   bool may_have_gaps) {
  std::set<std::pair<std::uint32_t, std::uint32_t>> numbers;
  std::set<std::string_view> releases;
  for (const auto slot : tracks) {
    const auto& track = store.at(slot);
    if (!numbers.emplace(disc_of(store, track), track.track).second && track.track != 0) {
      return false;
    }
    releases.insert(store.tag(slot, "musicbrainz_albumid"));
  }
  const auto follows_another = [&numbers](const auto& number) {
    return number.second == 1 ||
           (number.second != 0 && numbers.contains({number.first, number.second - 1}));
  };
  return may_have_gaps || (releases.size() == 1 && !releases.begin()->empty()) ||
         (tracks.size() >= 3 && std::ranges::all_of(numbers, follows_another));
}

/// Returns one album artist for tracks whose album artist tags differ or are partly missing. It is
/// empty if every track's tag has the same main artist, or if they do not look like one album.
std::string common_artist(const CatalogueStore& store, const std::vector<Slot>& tracks) {
  const auto has_first_tag = [&](Slot slot) {
    return store.at(slot).album_artist == store.at(tracks.front()).album_artist;
  };
  if (tracks.size() > album_tracks_max || std::ranges::all_of(tracks, has_first_tag)) {
    return {};
  }
  std::map<std::string, ArtistShare> shares;
  std::size_t tagged = 0;
  for (const auto slot : tracks) {
    if (const std::string_view tag = store.text(store.at(slot).album_artist); !tag.empty()) {
      auto& share = shares[tag_key(main_artist(tag))];
      share = {share.tracks == 0 ? tag : std::min(share.name, tag), share.tracks + 1};
      ++tagged;
    }
  }
  const bool has_one = shares.size() == 1;
  if ((has_one && tagged == tracks.size()) ||
      !are_one_album(store, tracks, has_one && shares.contains(tag_key(various_artists)))) {
    return {};
  }
  const auto leader = std::ranges::find_if(
      shares, [&](const auto& each) { return each.second.tracks * 2 > tagged; });
  return std::string(leader == shares.end() ? various_artists : leader->second.name);
}

}  // namespace

void AlbumCredits::put(const CatalogueStore& store, const std::vector<Slot>& files) {
  std::tuple<TextId, TextId, TextId> last_place;
  auto cluster = no_slot;
  for (const auto file : files) {
    const auto& entry = store.at(file);
    if (entry.kind != ItemKind::audio || entry.album == TextId::empty) {
      erase(file);
      continue;
    }
    if (const std::tuple place(entry.folder, entry.directory, entry.album); place != last_place) {
      last_place = place;
      const auto hash = cluster_hash(store, entry);
      cluster = by_name_.find(hash, [&](Slot each) { return clusters_[each].name_hash == hash; });
      if (cluster == no_slot) {
        cluster = take_slot(clusters_, free_);
        clusters_[cluster] = {hash, {}, {}};
        by_name_.insert(hash, cluster);
      }
    }
    move(file, cluster);
  }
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
    Cluster judged{cluster.name_hash, cluster_artist(store, tracks), common_artist(store, tracks)};
    if (judged.artist != cluster.artist || judged.common != cluster.common) {
      cluster = std::move(judged);
      changed.insert(changed.end(), tracks.begin(), tracks.end());
    }
    if (tracks.empty()) {
      by_name_.erase(slot);
      free_.push_back(slot);
    }
  }
  return changed;
}

std::string_view AlbumCredits::credit(const CatalogueStore& store, Slot track) const {
  const auto cluster = tracks_.set_of(track);
  return cluster != no_slot && !clusters_[cluster].common.empty() ? clusters_[cluster].common
                                                                  : own_credit(store, track);
}

std::string_view AlbumCredits::own_credit(const CatalogueStore& store, Slot track) const {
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
