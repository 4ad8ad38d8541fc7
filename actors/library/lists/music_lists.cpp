#include "actors/library/lists/music_lists.hpp"

#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/list_key.hpp"
#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_names.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/lists/song_choices.hpp"

#include <algorithm>
#include <charconv>
#include <functional>
#include <utility>

namespace hearth::home {

namespace {

/// Adds the name of an audiobook's series and its number in that, which may be 1.5. Returns false,
/// and adds nothing, for any other item.
bool add_place_in_series(const Item& album, ListKey& key) {
  const auto series = album.details.is_audiobook ? album.details.tag("series") : "";
  if (series.empty()) {
    return false;
  }
  constexpr double part_max = 1e6;
  auto text = album.details.tag("seriespart");
  std::ranges::replace(text, ',', '.');
  text.erase(0, text.find_first_of("0123456789"));
  double part = part_max;
  std::from_chars(text.data(), text.data() + text.size(), part, std::chars_format::fixed);
  key.text(without_article(series))
      .number(static_cast<std::uint64_t>(std::min(part, part_max) * 1000));
  return true;
}

ListSource sorted_groups(const LibraryItems& items,
                         std::function<bool(const LibraryGroup&)> accepts, bool by_added) {
  const auto& groups = items.groups();
  return {[&groups] { return refs_below(Ref::Table::groups, groups.slot_count()); },
          [&groups, accepts = std::move(accepts)](Ref ref) {
            return ref.is_group() && accepts(groups.at(ref.slot()));
          },
          [&items, by_added](Ref ref) {
            const auto item = items.item(ref);
            ListKey key;
            key.time(by_added ? item.added_at_ms : 0).descending();
            if (!add_place_in_series(item, key)) {
              key.text(sort_name_of(item)).number(0);
            }
            key.field(item, {SortField::title}).field(item, {SortField::artist});
            return key.number(item.details.year).then(item.id);
          }};
}

}  // namespace

ListSource artists_source(const LibraryItems& items, std::uint32_t roles) {
  return sorted_groups(
      items, [roles](const LibraryGroup& group) { return (group.roles & roles) != 0; }, false);
}

ListSource albums_view_source(const LibraryItems& items, View view) {
  const auto accepts = [view](const LibraryGroup& group) {
    return group.collection == Collection::album &&
           (view != View::audiobooks || group.is_audiobook);
  };
  return sorted_groups(items, accepts, view == View::recent_albums);
}

ListSource tracks_source(const LibraryItems& items, bool with_audiobooks, const ItemId& genre_id) {
  const auto& store = items.store();
  auto source = items.index().entries(store, [&store, with_audiobooks](Slot slot) {
    const auto& entry = store.at(slot);
    return entry.kind == ItemKind::audio && (with_audiobooks || !entry.is_audiobook);
  });
  source.key = [&store](Ref ref) {
    return ListKey().text(sort_title_of(store, ref.slot())).then(store.at(ref.slot()).id);
  };
  if (const auto* genre = genre_with_id(items, genre_id)) {
    source.candidates = [&items, genre] {
      Refs tracks;
      for (const auto& [album, link] : genre->albums) {
        const auto own = refs_to(Ref::Table::entries, items.groups().files(album));
        tracks.insert(tracks.end(), own.begin(), own.end());
      }
      return tracks;
    };
    source.contains = [&store, is_track = source.contains,
                       name = TagNames(store, genres_in, genre->title)](Ref ref) mutable {
      return is_track(ref) && name.has(store.at(ref.slot()).genre);
    };
  }
  return source;
}

ListSource artist_albums_source(const LibraryItems& items, const LibraryGroup& artist) {
  const auto candidates = [&artist] {
    Refs albums;
    for (const auto& [slot, link] : artist.albums) {
      if (artist.lists(link)) {
        albums.emplace_back(Ref::Table::groups, slot);
      }
    }
    return albums;
  };
  const auto key_of = [&items, &artist](Ref ref) {
    const auto roles = artist.albums.at(ref.slot()).roles;
    const auto album = items.item(ref);
    const auto original = tagged_date(album.details, "originaldate");
    const auto date = original.year != 0 ? original : tagged_date(album.details, "date");
    ListKey key;
    key.number(roles != 0 && (roles & main_roles) == 0 ? 1 : 0);
    key.number(roles != 0 && (roles & role_bit(ArtistRole::album_artist)) == 0 ? 1 : 0);
    key.number(album.album.empty() ? 1 : 0);
    if (!add_place_in_series(album, key)) {
      key.text("");
    }
    key.ordinal(date.year).number(date.month).number(date.day);
    key.field(album, {SortField::title}).field(album, {SortField::artist});
    return key.number(album.details.year).then(album.id);
  };
  return {candidates, {}, key_of};
}

std::string_view sort_title_of(const CatalogueStore& store, Slot file) {
  const auto& entry = store.at(file);
  const auto tagged = entry.own_tags().empty() ? std::string_view() : store.tag(file, "titlesort");
  if (!tagged.empty()) {
    return tagged;
  }
  const bool is_film = entry.kind == ItemKind::video && film_facts(entry).role == VideoRole::film;
  return is_film ? without_article(entry.title()) : entry.title();
}

std::string_view sort_artist_of(const CatalogueStore& store, Slot file) {
  const auto tagged = store.tag(file, "artistsort");
  return tagged.empty() ? without_article(store.text(store.at(file).artist)) : tagged;
}

}  // namespace hearth::home
