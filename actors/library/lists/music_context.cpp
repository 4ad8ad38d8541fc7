#include "actors/library/lists/music_context.hpp"

#include "actors/library/entries/cue_tracks.hpp"
#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/lists/item_context.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <cstdint>
#include <set>
#include <tuple>
#include <utility>

namespace hearth::home {

namespace {

/// An artist's picture is sought in a track's folder and the two above it: disc, album and artist.
constexpr int portrait_levels = 3;

}  // namespace

void MusicDescriber::describe_track(Slot track, bool as_tagged, Item& item) {
  const auto& store = items_.store();
  track = items_.index().cards().hard_links().best_name(first_cue_track(store, track));
  const auto& entry = store.at(track);
  auto& context = item.context;
  context.album = items_.index().album_of(track);
  context.album_title = album_title(store, items_.view().scope(), entry);
  if (context.album_title.empty()) {
    context.album_title = unknown_album;
  }
  context.album_artist = items_.index().album_artist_of(store, track);
  context.artist = first_artist(item.artist, store.tag(track, "artists"));
  if (context.artist.is_zero()) {
    context.artist = first_artist(context.album_artist, {});
  }
  describe_namesakes(item);
  if (!as_tagged && entry.disc <= 1) {
    item.details.disc = std::max({entry.disc, split_disc(item.album).disc,
                                  split_disc(split_path(store.text(entry.directory)).second).disc});
  }
}

void MusicDescriber::describe_album(Slot album, Item& item) {
  const auto& store = items_.store();
  item.context.artist = first_artist(item.artist, item.details.tag("albumartists"));
  describe_namesakes(item);
  std::map<std::uint32_t, std::string_view> discs;
  std::set<std::string_view> moods;
  std::string_view advisory;
  const StoredEntry* last = nullptr;
  for (const auto track : items_.groups().files(album)) {
    const auto& entry = store.at(track);
    if (last != nullptr && std::tie(entry.disc, entry.album, entry.directory, entry.tags) ==
                               std::tie(last->disc, last->album, last->directory, last->tags)) {
      continue;
    }
    last = &entry;
    auto& title = discs[disc_of(store, entry)];
    title = std::max(title, store.tag(track, "discsubtitle"));
    advisory = std::max(advisory, store.tag(track, "explicit"));  // "explicit" beats "clean".
    for (const auto mood : split_tag(store.tag(track, "mood"), {";"})) {
      moods.insert(mood);
    }
  }
  for (const auto& [number, title] : discs) {
    if ((discs.size() > 1 || !title.empty()) && item.context.discs.size() < discs_max) {
      item.context.discs.push_back({number, std::string(title)});
    }
  }
  std::string joined;
  for (const auto mood : moods) {
    if (joined.size() + 2 + mood.size() <= limits::title_bytes_max) {
      joined.append(joined.empty() ? "" : "; ").append(mood);
    }
  }
  if (!joined.empty()) {
    item.details.tags["mood"] = std::move(joined);
  }
  if (!advisory.empty()) {
    item.details.tags["explicit"] = advisory;
  }
}

void MusicDescriber::describe_namesakes(Item& item) const {
  item.context.namesakes = items_.groups().namesakes().named_in(item.details);
  if (const auto credits =
          item.context.namesakes.empty() ? std::vector<ArtistCredit>() : credits_of(item);
      !credits.empty()) {
    item.context.artist = credits.front().id;
  }
}

void MusicDescriber::describe_artist(Slot artist, Item& item) {
  const auto& store = items_.store();
  const auto& group = items_.groups().at(artist);
  item.context.roles = group.roles;
  item.context.child_count = 0;
  auto best = no_slot;
  const auto is_better = [&](Slot image) {
    return image != no_slot && (best == no_slot || store.at(image).id < store.at(best).id);
  };
  const auto look_near = [&](Slot album, bool is_its_own) {
    const auto found = portrait_near(items_.groups().at(album), item, is_its_own);
    best = is_better(found) ? found : best;
  };
  for (const auto& [slot, link] : group.albums) {
    item.context.child_count += group.lists(link) ? 1U : 0U;
    if ((link.roles & role_bit(ArtistRole::album_artist)) != 0) {
      const auto& album = items_.groups().at(slot);
      look_near(slot, !album.is_compilation && album.artist.starts_with(link.spelling));
    }
  }
  // An album that merely credits the artist can supply a portrait only from a folder named after
  // the artist. So only albums below such a folder are searched, and only if its picture would win.
  for (const auto image : items_.index().folders().portraits_named(store, item)) {
    const auto& folder = store.text(store.at(image).directory);
    for (auto at = group.albums.begin(); at != group.albums.end() && is_better(image); ++at) {
      const auto& witness = store.at(items_.groups().at(at->first).witness);
      if (store.text(witness.directory).starts_with(folder)) {
        look_near(at->first, false);
      }
    }
  }
  if (best != no_slot) {
    item.context.picture = store.at(best).id;
  }
}

/// Searches `album`'s folder and the two above it for the artist's picture. A folder counts if it
/// is named after the artist. If the album is the artist's own (`is_its_own`), a folder that has an
/// "artist.jpg" also counts, unless it is named after another artist.
Slot MusicDescriber::portrait_near(const LibraryGroup& album, const Item& artist, bool is_its_own) {
  const auto& store = items_.store();
  auto folder = store.find(store.at(album.witness).parent);
  for (int level = 0; level < portrait_levels && folder != no_slot; ++level) {
    const auto& entry = store.at(folder);
    if (entry.name().empty() || !items_.index().has({Ref::Table::entries, folder})) {
      break;
    }
    const auto [of_artist, of_folder] =
        items_.index().folders().portraits(store, items_.view().scope(), entry.id);
    if (of_artist != no_slot || (of_folder != no_slot && level > 0)) {
      const auto name = plain_name(entry.title());
      const bool is_named =
          name == plain_name(artist.title) || name == plain_name(sort_name_of(artist));
      const auto is_another = [&] {
        return items_.groups().find(group_id(Collection::artist, entry.title())) != no_slot;
      };
      if (is_named || (is_its_own && of_artist != no_slot && !is_another())) {
        return of_artist != no_slot ? of_artist : of_folder;
      }
    }
    folder = store.find(entry.parent);
  }
  return no_slot;
}

ItemId MusicDescriber::first_artist(std::string_view credit, std::string_view list) {
  const auto [known, is_new] =
      artist_ids_.try_emplace(std::string(credit).append(1, '\0').append(list));
  if (const auto names = is_new ? performers_in(credit, list) : std::vector<std::string_view>();
      !names.empty()) {
    known->second = group_id(Collection::artist, names.front());
  }
  return known->second;
}

void widen_album_ids(const LibraryItems& narrow, const LibraryItems& wide, ItemsPage& page) {
  for (auto& item : page.items) {
    const auto ref = narrow.find(item.id);
    if (ref && item.kind == ItemKind::audio) {
      item.context.album = wide.index().album_of(first_cue_track(wide.store(), ref->slot()));
    } else if (ref && item.collection == Collection::album) {
      const auto witness = narrow.groups().at(ref->slot()).witness;
      const auto album = wide.groups().group_of(wide.index().cards().lead_of(witness));
      if (album != no_slot && wide.groups().at(album).id != item.id) {
        item = ItemDescriber(wide).describe({Ref::Table::groups, album});
      }
    }
  }
}

}  // namespace hearth::home
