#include "actors/library/library_groups.hpp"

#include "actors/library/artwork.hpp"
#include "actors/library/library_view.hpp"
#include "actors/library/tag_values.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace hearth::home {

Slot LibraryGroups::find(const ItemId& id) const {
  return by_id_.find(id_hash(id.view()), [&](Slot slot) { return groups_[slot].id == id; });
}

Slot LibraryGroups::find_or_add(Collection collection, const ItemId& id) {
  auto slot = find(id);
  if (slot == no_slot) {
    slot = take_slot(groups_, free_);
    groups_[slot].id = id;
    groups_[slot].collection = collection;
    by_id_.insert(id_hash(id.view()), slot);
  }
  stale_.insert(slot);
  return slot;
}

Slot LibraryGroups::group_for(const CatalogueStore& store, Slot file, LastGroup& last) {
  const auto& entry = store.at(file);
  if (!entry.is_media()) {
    return no_slot;
  }
  const bool is_track = entry.kind == ItemKind::audio;
  const auto collection = is_track ? Collection::album : Collection::month;
  const auto name = is_track ? store.text(entry.album) : month_of(entry);
  const auto credit = is_track ? credits_.credit(store, file) : std::string_view();
  if (name.empty() && credit.empty() && entry.genre == TextId::empty) {
    return no_slot;
  }
  if (collection != last.collection || name != last.name || credit != last.credit) {
    const auto id = group_id(collection, album_title(name), main_artist(credit));
    last = {collection, name, credit, find_or_add(collection, id)};
  }
  return last.group;
}

bool LibraryGroups::move(Slot file, Slot group) {
  const auto old = files_.assign(file, group);
  if (old != no_slot && old != group) {
    stale_.insert(old);
  }
  return old != group;
}

std::vector<Slot> LibraryGroups::update(const CatalogueStore& store,
                                        const std::vector<Slot>& present,
                                        const std::vector<Slot>& absent) {
  for (const auto file : absent) {
    credits_.erase(file);
    move(file, no_slot);
  }
  for (const auto file : present) {
    credits_.put(store, file);
  }
  auto others = credits_.settle(store);
  LastGroup last;
  ArtworkJudge artwork(store);
  for (const auto file : present) {
    move(file, artwork.hides(store.at(file)) ? no_slot : group_for(store, file, last));
  }
  std::erase_if(others, [&](Slot file) { return !move(file, group_for(store, file, last)); });
  return others;
}

std::vector<Slot> LibraryGroups::summarise(const CatalogueStore& store, const LibraryScope& scope) {
  std::vector<Slot> changed(stale_.begin(), stale_.end());
  stale_.clear();
  for (const auto slot : changed) {
    summarise_files(store, scope, slot);
    if (groups_[slot].collection == Collection::album) {
      link_album(store, slot);
    }
  }
  // Linking has marked the artists and genres of those albums as stale.
  for (const auto slot : std::exchange(stale_, {})) {
    summarise_albums(groups_[slot]);
    changed.push_back(slot);
  }
  for (const auto slot : changed) {
    if (files(slot).empty() && groups_[slot].albums.empty()) {
      groups_[slot] = {};
      by_id_.erase(slot);
      free_.push_back(slot);
    }
  }
  return changed;
}

/// The result must not depend on the order of slots, which differs after a restart.
void LibraryGroups::summarise_files(const CatalogueStore& store, const LibraryScope& scope,
                                    Slot slot) {
  if (files(slot).empty()) {
    return;
  }
  const auto earlier = [&store](Slot best, Slot file) {
    const auto rank = [&store](Slot each) {
      const auto& entry = store.at(each);
      return std::tie(entry.disc, entry.track, entry.taken_at_s, entry.id);
    };
    return best == no_slot || rank(file) < rank(best) ? file : best;
  };
  LibraryGroup group;
  auto first = no_slot;
  for (const auto file : files(slot)) {
    const auto& entry = store.at(file);
    first = earlier(first, file);
    if (has_picture(store, scope, entry)) {
      group.picture = earlier(group.picture, file);
    }
    group.is_compilation = group.is_compilation || entry.is_compilation;
    group.year = std::max(group.year, entry.year);
    group.added_at_ms = std::max(group.added_at_ms, entry.added_at_ms);
    group.duration_ms += entry.duration_ms;
  }
  group.id = groups_[slot].id;
  group.collection = groups_[slot].collection;
  group.holders = std::move(groups_[slot].holders);
  if (group.collection == Collection::month) {
    group.title = month_of(store.at(first));
  } else {
    group.title = album_title(store.text(store.at(first).album));
    group.artist = credits_.credit(store, first);
    group.genre = store.at(first).genre;
    group.is_compilation = group.is_compilation || group.artist == various_artists;
  }
  groups_[slot] = std::move(group);
}

void LibraryGroups::link_album(const CatalogueStore& store, Slot album) {
  auto& group = groups_[album];
  for (const auto holder : std::exchange(group.holders, {})) {
    groups_[holder].albums.erase(album);
    stale_.insert(holder);
  }
  if (files(album).empty()) {
    return;
  }
  std::set<std::string_view> artists{group.artist};
  std::set<std::string_view> genres;
  for (const auto file : files(album)) {
    artists.insert(store.text(store.at(file).artist));
    genres.insert(store.text(store.at(file).genre));
  }
  const auto link = [&](Collection collection, const std::vector<std::string_view>& names) {
    for (const auto name : names) {
      const auto holder = find_or_add(collection, group_id(collection, name));
      if (groups_[holder].albums.try_emplace(album, name).second) {
        group.holders.push_back(holder);
      }
    }
  };
  for (const auto tag : artists) {
    link(Collection::artist, artists_in(tag));
  }
  for (const auto tag : genres) {
    link(Collection::genre, genres_in(tag));
  }
}

void LibraryGroups::summarise_albums(LibraryGroup& group) const {
  const auto rank = [](const LibraryGroup& album) {
    return std::tie(album.is_compilation, album.year, album.id);
  };
  std::map<std::string_view, std::size_t> spellings;
  const LibraryGroup* cover = nullptr;
  group.added_at_ms = 0;
  for (const auto& [slot, spelling] : group.albums) {
    const auto& album = groups_[slot];
    ++spellings[spelling];
    group.added_at_ms = std::max(group.added_at_ms, album.added_at_ms);
    if (album.picture != no_slot && (cover == nullptr || rank(album) < rank(*cover))) {
      cover = &album;
    }
  }
  group.picture = cover == nullptr ? no_slot : cover->picture;
  if (!spellings.empty()) {
    group.title = std::ranges::max_element(spellings, {}, [](const auto& each) {
                    return each.second;
                  })->first;
  }
}

}  // namespace hearth::home
