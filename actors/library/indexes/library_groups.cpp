#include "actors/library/indexes/library_groups.hpp"

#include "actors/library/entries/artwork.hpp"
#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/indexes/film_groups.hpp"
#include "actors/library/indexes/library_view.hpp"
#include "actors/library/names/packed_tags.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/works/album_editions.hpp"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

namespace hearth::home {

Slot LibraryGroups::find(const ItemId& id) const {
  auto found = find_exactly(id);
  if (found != no_slot) {
    return found;
  }
  for (auto at = by_other_id_.lower_bound({id, 0}); at != by_other_id_.end() && at->first == id;
       ++at) {
    // A later edition of an album shares the first one's names, but never had their id.
    const auto rank = [this](Slot group) {
      return std::pair(first_editions_.contains(group), groups_[group].id);
    };
    found = found == no_slot || rank(at->second) < rank(found) ? at->second : found;
  }
  return found;
}

Slot LibraryGroups::find_exactly(const ItemId& id) const {
  return by_id_.find(id_hash(id.view()), [&](Slot slot) { return groups_[slot].id == id; });
}

Slot LibraryGroups::find_or_add(Collection collection, const ItemId& id) {
  auto slot = find_exactly(id);
  if (slot == no_slot) {
    slot = take_slot(groups_, free_);
    groups_[slot].id = id;
    groups_[slot].collection = collection;
    by_id_.insert(id_hash(id.view()), slot);
  }
  stale_.insert(slot);
  return slot;
}

Slot LibraryGroups::group_for(const CatalogueStore& store, const LibraryScope& scope,
                              const TimeZones& zones, Slot file, LastGroup& last) {
  const auto& entry = store.at(file);
  if (!entry.is_media()) {
    return no_slot;
  }
  if (const auto& facts = film_facts(entry); facts.role == VideoRole::episode) {
    return find_or_add(Collection::season, series_of(store, scope, entry).season_id(facts.season));
  }
  if (is_production(entry) || copies_.is_copy(file)) {
    return no_slot;
  }
  const bool is_track = entry.kind == ItemKind::audio;
  const auto collection = is_track ? Collection::album : Collection::month;
  const auto name = is_track ? album_title(store, scope, entry) : zones.month_of(store, file);
  const auto credit = is_track ? credits_.credit(store, file) : std::string_view();
  if (collection != last.collection || name != last.name || credit != last.credit) {
    const auto id = group_id(collection, name, main_artist(credit));
    last = {collection, name, credit, find_or_add(collection, id)};
    if (!is_track) {
      groups_[last.group].title = name;
    }
  }
  return last.group;
}

bool LibraryGroups::move(Slot file, Slot group) {
  const auto old = files_.assign(file, group);
  if (old != no_slot && old != group) {
    stale_.insert(old);
  }
  for (const auto changed : {old, group}) {
    if (changed != no_slot && groups_[changed].collection == Collection::album) {
      const auto first = first_editions_.find(changed);
      undivided_.insert(first == first_editions_.end() ? changed : first->second);
    }
  }
  return old != group;
}

std::vector<Slot> LibraryGroups::update(const CatalogueStore& store, const LibraryScope& scope,
                                        const TimeZones& zones, const std::vector<Slot>& present,
                                        const std::vector<Slot>& absent) {
  if (is_frozen_) {
    return {};
  }
  for (const auto file : absent) {
    credits_.erase(file);
    copies_.put(store, file, false);
    move(file, no_slot);
  }
  credits_.put(store, present);
  auto others = credits_.settle(store);
  LastGroup last;
  ArtworkJudge artwork(store);
  for (const auto file : present) {
    const auto& entry = store.at(file);
    const bool is_hidden = artwork.hides(entry);
    copies_.put(
        store, file,
        !is_hidden && entry.is_media() && entry.kind != ItemKind::audio && !is_production(entry));
    move(file, is_hidden ? no_slot : group_for(store, scope, zones, file, last));
  }
  std::ranges::copy(copies_.settle(store), std::back_inserter(others));
  std::erase_if(others,
                [&](Slot file) { return !move(file, group_for(store, scope, zones, file, last)); });
  for (const auto album : std::exchange(undivided_, {})) {
    divide(store, scope, album, others);
  }
  return others;
}

/// Splits an album into editions (distinct releases). The first keeps the album's id. Tracks that
/// change edition are appended to `moved`.
void LibraryGroups::divide(const CatalogueStore& store, const LibraryScope& scope, Slot album,
                           std::vector<Slot>& moved) {
  auto tracks = files(album);
  if (const auto former = later_editions_.extract(album)) {
    for (const auto edition : former.mapped()) {
      tracks.insert(tracks.end(), files(edition).begin(), files(edition).end());
      first_editions_.erase(edition);
    }
  }
  if (tracks.empty()) {
    return;
  }
  const bool is_compilation =
      std::ranges::any_of(tracks, [&](Slot track) { return store.at(track).is_compilation; }) ||
      tag_key(main_artist(credits_.credit(store, tracks.front()))) == tag_key(various_artists);
  auto editions = album_title(store, scope, store.at(tracks.front())).empty()
                      ? std::vector<AlbumEdition>()
                      : editions_among(store, tracks, is_compilation);
  if (editions.empty()) {
    editions.push_back({{}, std::move(tracks)});
  }
  for (const auto& edition : editions) {
    auto group = album;
    if (&edition != &editions.front()) {
      group = find_or_add(Collection::album,
                          group_id(Collection::album, edition.label, to_text(groups_[album].id)));
      later_editions_[album].push_back(group);
      first_editions_[group] = album;
    }
    stale_.insert(group);
    for (const auto track : edition.tracks) {
      if (const auto old = files_.assign(track, group); old != group) {
        stale_.insert(old);
        moved.push_back(track);
      }
    }
  }
}

std::vector<Slot> LibraryGroups::summarise(const CatalogueStore& store, const LibraryScope& scope,
                                           const StampOf& stamp_of, WorkBudget& budget) {
  constexpr std::size_t units_each = 12;
  std::vector<Slot> changed;
  auto waiting = std::exchange(stale_, {});
  while (!waiting.empty() && budget.has_room()) {
    const auto slot = waiting.extract(waiting.begin()).value();
    const auto digest = digest_of(store, slot, stamp_of);
    if (digest != 0 && digest == groups_[slot].digest) {  // The album's tracks are unchanged.
      budget.spend(files(slot).size());
      continue;
    }
    changed.push_back(slot);
    budget.spend(units_each * (1 + files(slot).size()));
    if (groups_[slot].collection == Collection::season) {
      link_season(store, scope, slot);
      continue;
    }
    summarise_files(store, scope, slot);
    if (groups_[slot].collection == Collection::album) {
      groups_[slot].digest = digest;
      link_album(store, slot);
      note_other_ids(store, slot);
    }
  }
  // Splits same-named artists by MusicBrainz id. `stale_` holds only artists, genres and series.
  divide_artists();
  stale_holders_.merge(stale_);
  stale_ = std::move(waiting);
  while (!stale_holders_.empty() && budget.has_room()) {
    const auto slot = stale_holders_.extract(stale_holders_.begin()).value();
    budget.spend(units_each + groups_[slot].albums.size() / 4);
    if (groups_[slot].collection == Collection::series) {
      summarise_series(store, scope, *this, groups_[slot]);
    } else {
      summarise_albums(groups_[slot]);
      note_spellings(slot);
    }
    changed.push_back(slot);
  }
  for (const auto slot : changed) {
    if (files(slot).empty() && groups_[slot].albums.empty()) {
      groups_[slot] = {};
      by_id_.erase(slot);
      free_.push_back(slot);
    }
  }
  if (!scope.is_all() && !changed.empty() && backlog() == 0) {
    number_nameless_series(store, scope, groups_, changed);
  }
  return changed;
}

std::uint64_t LibraryGroups::digest_of(const CatalogueStore& store, Slot album,
                                       const StampOf& stamp_of) const {
  std::uint64_t sum = 0;
  for (const auto file : files(album)) {
    const auto stamp = stamp_of(file);
    if (stamp == 0) {
      return 0;
    }
    // An album caches its files' catalogue indexes and its genre's id, so these are hashed too.
    const auto own = stable_hash((std::uint64_t{stamp} << 32U) | file,
                                 static_cast<std::int64_t>(store.at(file).genre));
    sum += stable_hash(credits_.credit(store, file),
                       stable_hash(credits_.own_credit(store, file), own));
  }
  return sum;
}

/// Derives an album's or month's details. The files' order is ignored, as a restart may change it.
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
  auto with_genre = no_slot;
  for (const auto file : files(slot)) {
    const auto& entry = store.at(file);
    first = earlier(first, file);
    with_genre = entry.genre == TextId::empty ? with_genre : earlier(with_genre, file);
    group.witness = entry.tags == TextId::empty ? group.witness : earlier(group.witness, file);
    group.is_audiobook = group.is_audiobook || entry.is_audiobook;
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
    group.title = std::move(groups_[slot].title);
  } else {
    group.title = album_title(store, scope, store.at(first));
    group.artist = album_artist(store, first);
    group.genre = store.at(with_genre == no_slot ? first : with_genre).genre;
    group.witness = group.witness == no_slot ? first : group.witness;
    group.is_compilation = group.is_compilation || group.artist == various_artists;
  }
  groups_[slot] = std::move(group);
}

/// Derives a season's details and adds it to its series, or removes it from there if it is empty.
void LibraryGroups::link_season(const CatalogueStore& store, const LibraryScope& scope, Slot slot) {
  auto& season = groups_[slot];
  if (!files(slot).empty()) {
    summarise_season(store, scope, files(slot), season);
    const auto id = series_of(store, scope, store.at(season.picture)).id();
    season.holders = {find_or_add(Collection::series, id)};
    groups_[season.holders.front()].albums.try_emplace(slot);
  } else if (!season.holders.empty()) {
    groups_[season.holders.front()].albums.erase(slot);
    stale_.insert(season.holders.front());
  }
}

void LibraryGroups::link_album(const CatalogueStore& store, Slot album) {
  auto& group = groups_[album];
  for (const auto holder : std::exchange(group.holders, {})) {
    groups_[holder].albums.erase(album);
    stale_.insert(holder);
  }
  if (!copy_links(album)) {
    AlbumLinks(store, credits_)
        .read(files(album), [&](Collection collection, std::string_view name) -> AlbumLink& {
          return link(album, collection, name);
        });
  }
}

bool LibraryGroups::copy_links(Slot album) {
  const auto digest = groups_[album].digest;
  const auto same =
      whole_ == nullptr || digest == 0 ? no_slot : whole_->group_of(files(album).front());
  if (same == no_slot || whole_->at(same).digest != digest) {
    return false;
  }
  for (const auto slot : whole_->at(same).holders) {
    const auto& holder = whole_->at(slot);
    const auto& linked = holder.albums.at(same);
    // The whole library may give this artist a special id because another has the same name. This
    // user may not see that other artist, so start again from the id of the plain name.
    const auto own =
        find_or_add(holder.collection, whole_->namesakes_.first_of(slot) == slot
                                           ? holder.id
                                           : group_id(holder.collection, linked.spelling));
    groups_[own].albums.emplace(album, linked);
    groups_[album].holders.push_back(own);
  }
  return true;
}

AlbumLink& LibraryGroups::link(Slot album, Collection collection, std::string_view name) {
  const auto holder = find_or_add(collection, group_id(collection, name));
  const auto [at, is_new] = groups_[holder].albums.try_emplace(album, AlbumLink{std::string(name)});
  if (is_new) {
    groups_[album].holders.push_back(holder);
  }
  return at->second;
}

void LibraryGroups::divide_artists() {
  std::set<Slot> firsts;
  for (const auto slot : stale_) {
    if (groups_[slot].collection == Collection::artist) {
      firsts.insert(namesakes_.first_of(slot));
    }
  }
  for (const auto first : firsts) {
    stale_.insert(first);
    namesakes_.divide(groups_, first,
                      [this](const ItemId& id) { return find_or_add(Collection::artist, id); });
  }
}

ItemId LibraryGroups::artist_id(const ArtistCredit& credit) const {
  const auto id = namesake_id(credit.name, artist_identity(credit.musicbrainz_id));
  return namesakes_.has(id) ? id : group_id(Collection::artist, credit.name);
}

void LibraryGroups::note_other_ids(const CatalogueStore& store, Slot album) {
  std::set<std::pair<std::string_view, std::string_view>> names;
  std::set<std::pair<std::string_view, std::string_view>> with_album_credit;
  for (const auto file : files(album)) {
    const auto& entry = store.at(file);
    const auto credit = credits_.own_credit(store, file);
    if (entry.album != TextId::empty) {
      (credit == credits_.credit(store, file) ? with_album_credit : names)
          .emplace(store.text(entry.album), credit);
    } else if (!credit.empty() || entry.genre != TextId::empty) {
      names.emplace("", credit);
    }
  }
  // Folding a name is slow, and most tracks of an album have the same names.
  for (const auto& [title, credit] : with_album_credit) {
    if (has_lookalike_punctuation(title) || has_lookalike_punctuation(credit)) {
      names.emplace(title, credit);
    }
  }
  std::set<ItemId> ids;
  for (const auto& [title, credit] : names) {
    ids.insert({group_id(Collection::album, album_title(title), main_artist(credit)),
                exact_group_id(Collection::album, album_title(title), main_artist(credit))});
  }
  set_other_ids(album, std::move(ids));
}

void LibraryGroups::note_spellings(Slot holder) {
  std::set<ItemId> ids;
  std::set<std::string_view> seen;
  for (const auto& [album, link] : groups_[holder].albums) {
    if (seen.emplace(link.spelling).second && has_lookalike_punctuation(link.spelling)) {
      ids.insert(exact_group_id(groups_[holder].collection, link.spelling));
    }
  }
  set_other_ids(holder, std::move(ids));
}

void LibraryGroups::set_other_ids(Slot group, std::set<ItemId> ids) {
  if (const auto former = other_ids_.extract(group)) {
    for (const auto& id : former.mapped()) {
      by_other_id_.erase({id, group});
    }
  }
  ids.erase(groups_[group].id);
  for (const auto& id : ids) {
    by_other_id_.emplace(id, group);
    other_ids_[group].insert(id);
  }
}

void LibraryGroups::summarise_albums(LibraryGroup& group) const {
  const auto rank = [](const LibraryGroup& album) {
    return std::tie(album.is_compilation, album.year, album.id);
  };
  std::map<std::string_view, std::size_t> spellings;
  const LibraryGroup* cover = nullptr;
  group.added_at_ms = 0;
  const auto only_credits = std::ranges::count_if(group.albums, [](const auto& each) {
    return each.second.roles != 0 && (each.second.roles & main_roles) == 0;
  });
  group.lists_credits = 2 * only_credits > std::ssize(group.albums);
  group.roles = 0;
  group.witness = no_slot;
  std::pair<bool, ItemId> best_witness;
  for (const auto& [slot, linked] : group.albums) {
    const auto& album = groups_[slot];
    group.roles |= linked.roles;
    if (const std::pair witness(linked.has_sort_name, album.id);
        linked.witness != no_slot && witness > best_witness) {
      best_witness = witness;
      group.witness = linked.witness;
    }
    if (!group.lists(linked)) {
      continue;
    }
    ++spellings[linked.spelling];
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

TextTags LibraryGroups::tags(const CatalogueStore& store, const LibraryGroup& group) const {
  TextTags found;
  const auto add = [&found](std::string_view name, std::string_view value) {
    if (!value.empty()) {
      found.emplace(name, value);
    }
  };
  if (group.witness != no_slot && group.collection == Collection::artist) {
    const auto name = tag_key(group.title);
    for (const auto& credit : credits(store, group.witness)) {
      if (tag_key(credit.name) == name) {
        add("artistsort", credit.sort_name);
        add("musicbrainz_artistid", credit.musicbrainz_id);
      }
    }
  } else if (group.collection == Collection::album) {
    const auto& track = store.at(group.witness);
    const bool is_its_artist = track.album_artist == TextId::empty
                                   ? group.artist != various_artists
                                   : store.text(track.album_artist) == group.artist;
    for (PackedTags packed(store.album_tags(track)); packed.has_next();) {
      const auto tag = packed.next();
      if (tag.row != nullptr && tag.row->level == TagLevel::album &&
          (is_its_artist || !is_about_album_artist(tag.name))) {
        add(tag.name, tag.value);
      }
    }
    if (store.text(track.artist) == group.artist) {
      add("albumartistsort", store.tag(group.witness, "artistsort"));
    }
  }
  return found;
}

}  // namespace hearth::home
