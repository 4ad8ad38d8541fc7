#include "actors/library/lists/library_lists.hpp"

#include "actors/library/entries/artwork.hpp"
#include "actors/library/entries/cue_tracks.hpp"
#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/list_key.hpp"
#include "actors/library/entries/music_tags.hpp"
#include "actors/library/entries/tag_values.hpp"
#include "actors/library/lists/film_filter.hpp"
#include "actors/library/lists/film_lists.hpp"
#include "actors/library/lists/formed_lists.hpp"
#include "actors/library/lists/history_lists.hpp"
#include "actors/library/lists/marked_lists.hpp"
#include "actors/library/lists/music_filter.hpp"
#include "actors/library/lists/music_lists.hpp"
#include "actors/library/lists/playlist_lists.hpp"
#include "actors/library/lists/selected_lists.hpp"
#include "actors/library/lists/song_choices.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <utility>

namespace hearth::home {

namespace {

/// LastCollated caches the collation key of the last text. Collation is the main cost of a sort,
/// and neighbouring files mostly share their album, artist and genre.
class LastCollated {
 public:
  [[nodiscard]] ListKey key_of(std::string_view text) {
    if (text_ != text) {
      text_ = text;
      key_ = ListKey();
      key_.text(text);
    }
    return key_;
  }

 private:
  std::optional<std::string> text_;
  ListKey key_;
};

/// With `zones`, the files that have a date come in order of time, before those that have none.
std::string sibling_key(const CatalogueStore& store, Slot slot, bool by_track,
                        const TimeZones* zones, LastCollated& albums) {
  const auto& entry = store.at(slot);
  ListKey key;
  if (entry.is_folder()) {
    const auto name =
        entry.name().empty() ? split_path(store.text(entry.folder)).second : entry.name();
    return key.number(0).text(display_name(name)).then(entry.id);
  }
  if (by_track && entry.kind == ItemKind::audio && entry.track != 0) {
    auto in_album = albums.key_of(store.text(entry.album));
    in_album.number(std::max(entry.disc, 1U)).number(entry.track);
    return key.number(1).then(in_album.then(entry.id));
  }
  key.number(2);
  if (zones != nullptr) {
    key.time(entry.has_taken_at ? zones->date_of(store, slot) : INT64_MAX);
  }
  return key.file_name(entry.name()).then(entry.id);
}

/// With the view `recent` as its `subject`, a folder leaves out the videos of Live Photos as that
/// does.
ListSource folder_source(const LibraryItems& items, const ItemId& folder, FolderOrder order,
                         const ItemId& subject = {}) {
  const auto& store = items.store();
  const bool lists_motion = subject != view_id(View::recent);
  auto source = items.index().entries(store, [&store, folder, lists_motion](Slot slot) {
    return store.at(slot).parent == folder && !store.at(slot).is_playlist() &&
           (lists_motion || still_of(store, store.at(slot)) == no_slot);
  });
  // A folder also lists the alternative versions and later parts of films, which other lists hide.
  source.contains = [&store, &index = items.index(), folder, listed = source.contains](Ref ref) {
    return listed(ref) || (index.has(ref) && index.cards().hides(ref.slot()) &&
                           store.at(ref.slot()).parent == folder);
  };
  source.candidates = [&store, folder] {
    return refs_to(Ref::Table::entries, store.children(folder));
  };
  const auto* zones = order == FolderOrder::time ? &items.index().zones(store) : nullptr;
  source.key = [&store, order, zones, albums = LastCollated()](Ref ref) mutable {
    return sibling_key(store, ref.slot(), order != FolderOrder::name, zones, albums);
  };
  return source;
}

/// The root list of a caller who sees only some folders: it holds those folders.
ListSource shared_folders_source(const LibraryItems& items) {
  const auto candidates = [&items] {
    Refs roots;
    for (const auto& place : items.view().scope().places()) {
      const auto slot = items.store().find(place.folder, place.path);
      if (slot != no_slot && items.store().at(slot).is_folder()) {
        roots.emplace_back(Ref::Table::entries, slot);
      }
    }
    return roots;
  };
  return {candidates, {}, folder_source(items, {}, FolderOrder::name).key};
}

ListSource subtree_source(const LibraryItems& items, Slot folder) {
  const auto& store = items.store();
  const LibraryScope below({{store.text(store.at(folder).folder), store.path(folder)}});
  auto source = items.index().entries(store, [&store, below, folder](Slot slot) {
    return slot != folder && !store.at(slot).is_playlist() && store.is_in(below, slot);
  });
  // A version of a film is listed here if the file that represents the film lies outside `folder`.
  source.contains = [&store, &index = items.index(), below, listed = source.contains](Ref ref) {
    return listed(ref) ||
           (index.has(ref) && index.cards().hides(ref.slot()) && store.is_in(below, ref.slot()) &&
            !store.is_in(below, index.cards().lead_of(ref.slot())));
  };
  return source;
}

ListSource kind_source(const LibraryItems& items, ItemKind kind) {
  const auto& store = items.store();
  auto source = items.index().entries(store, [&store, kind, &index = items.index()](Slot slot) {
    return store.at(slot).kind == kind && index.is_in_timeline(slot);
  });
  source.key = [&store, &zones = items.index().zones(store)](Ref ref) {
    const auto& entry = store.at(ref.slot());
    return ListKey()
        .time(zones.date_of(store, ref.slot()))
        .descending()
        .file_name(entry.name())
        .then(entry.id);
  };
  return source;
}

/// The folders that have photos, ordered by their newest photo, latest first.
ListSource photo_folders_source(const LibraryItems& items, Ref photos_view) {
  return derived_source(open_list(items, {photos_view}), [&items](const Refs& photos) {
    Refs folders;
    std::set<ItemId> seen;
    for (const auto photo : photos) {
      const auto& parent = items.store().at(photo.slot()).parent;
      if (const auto folder = seen.insert(parent).second ? items.find(parent) : std::nullopt) {
        folders.push_back(*folder);
      }
    }
    return folders;
  });
}

ListSource recent_source(const LibraryItems& items) {
  const auto& store = items.store();
  auto source =
      items.index().entries(store, [&store, artwork = ArtworkJudge(store)](Slot slot) mutable {
        return store.at(slot).is_media() && !artwork.hides(store.at(slot));
      });
  source.key = [&store, by_path = source.key](Ref ref) {
    return ListKey().time(store.at(ref.slot()).added_at_ms).descending().then(by_path(ref));
  };
  return source;
}

ListSource groups_source(const LibraryItems& items, Collection collection) {
  const auto& groups = items.groups();
  const auto contains = [&groups, collection](Ref ref) {
    return ref.is_group() && groups.at(ref.slot()).collection == collection &&
           !groups.at(ref.slot()).title.empty();
  };
  const auto key_of = [&groups](Ref ref) {
    const auto& group = groups.at(ref.slot());
    ListKey key;
    key.text(group.collection == Collection::series ? without_article(group.title)
                                                    : std::string_view(group.title));
    return (group.collection == Collection::month ? key.descending() : key).then(group.id);
  };
  return {[&groups] { return refs_below(Ref::Table::groups, groups.slot_count()); }, contains,
          key_of};
}

ListSource albums_source(const LibraryGroups& groups, const LibraryGroup& holder) {
  const auto candidates = [&holder] {
    Refs albums;
    for (const auto& [slot, spelling] : holder.albums) {
      albums.emplace_back(Ref::Table::groups, slot);
    }
    return albums;
  };
  const auto key_of = [&groups](Ref ref) {
    const auto& album = groups.at(ref.slot());
    return ListKey()
        .number(album.title.empty() ? 1 : 0)
        .text(without_article(album.title))
        .text(album.artist)
        .then(album.id);
  };
  return {candidates,
          [&holder](Ref ref) { return ref.is_group() && holder.albums.contains(ref.slot()); },
          key_of};
}

ListSource group_source(const LibraryItems& items, Slot group) {
  const auto& groups = items.groups();
  const auto& store = items.store();
  if (groups.at(group).collection == Collection::artist) {
    return artist_albums_source(items, groups.at(group));
  }
  if (const auto collection = groups.at(group).collection;
      collection == Collection::series || collection == Collection::season) {
    return series_source(items, group);
  }
  if (groups.files(group).empty()) {
    return albums_source(groups, groups.at(group));
  }
  const bool is_month = groups.at(group).collection == Collection::month;
  const auto* zones = is_month ? &items.index().zones(store) : nullptr;
  const auto key_of = [&store, zones](Ref ref) {
    const auto& entry = store.at(ref.slot());
    ListKey key;
    if (zones == nullptr) {
      // The cue tracks of one disc image stay together, whatever the disc images are called.
      const auto image = image_of(store, ref.slot());
      key.number(disc_of(store, entry)).ordinal(store.at(first_cue_track(store, image)).track);
      key.file_name(store.at(image).name()).number(entry.track);
    } else {
      key.time(zones->date_of(store, ref.slot()));
    }
    return key.file_name(entry.name()).then(entry.id);
  };
  return {
      [&groups, group] { return refs_to(Ref::Table::entries, groups.files(group)); },
      [&groups, group](Ref ref) { return ref.is_entry() && groups.group_of(ref.slot()) == group; },
      key_of};
}

ListSource sequence_source(const LibraryItems& items, const std::vector<ItemId>& ids) {
  return {[&items, &ids] { return items.files_among(ids); }, {}, {}};
}

ListSource view_source(const LibraryItems& items, View view, const ListChoice& choice) {
  switch (view) {
    case View::artists: return artists_source(items, main_roles);
    case View::album_artists: return artists_source(items, role_bit(ArtistRole::album_artist));
    case View::composers: return artists_source(items, role_bit(ArtistRole::composer));
    case View::albums:
    case View::recent_albums:
    case View::audiobooks: return albums_view_source(items, view);
    case View::genres: return groups_source(items, Collection::genre);
    case View::tracks:
    case View::songs: return tracks_source(items, view == View::tracks, choice.subject);
    case View::recent: return recent_source(items);
    case View::photos:
      return choice.only_photo_folders ? photo_folders_source(items, choice.container)
                                       : kind_source(items, ItemKind::image);
    case View::films: return videos_source(items, VideoRole::film);
    case View::series: return groups_source(items, Collection::series);
    case View::episodes: return videos_source(items, VideoRole::episode);
    case View::clips: return videos_source(items, VideoRole::clip);
    case View::extras: return extras_source(items, choice.subject);
    case View::next_up: return next_up_source(items);
    case View::months: return groups_source(items, Collection::month);
    case View::playlists: return playlists_source(items, choice.missing);
    case View::queue: return sequence_source(items, items.view().personal().queue().items);
    case View::mix: return mix_source(items, choice.subject, choice.seed);
    case View::top: return top_source(items, choice.subject);
    default: return marked_source(items, view, choice.missing);
  }
}

/// Lists an album or other group, a playlist or a built-in view, but not a folder or the root.
ListSource collection_source(const LibraryItems& items, const ListChoice& choice) {
  const auto container = choice.container;
  switch (container.table()) {
    case Ref::Table::groups: return group_source(items, container.slot());
    case Ref::Table::entries:
    case Ref::Table::playlists: return playlist_source(items, container, choice.missing);
    case Ref::Table::missing:
    case Ref::Table::views: break;
  }
  return view_source(items, static_cast<View>(container.slot()), choice);
}

/// FieldKeys builds the keys for an order that the caller chose. Of a media file it reads only the
/// fields that the order names, because unpacking a whole item costs as much as collating it.
class FieldKeys {
 public:
  FieldKeys(const LibraryItems& items, const std::vector<SortKey>& sort)
      : items_(items), sort_(sort), zones_(items.index().zones(items.store())) {}

  std::string key_of(Ref ref) {
    std::string key;
    const bool is_media = items_.is_media(ref);
    if (!is_media) {
      item_ = items_.item(ref);
    }
    for (const auto& each : sort_) {
      auto part = is_media ? media_key(ref.slot(), each.field) : item_key(each.field);
      key += (each.is_descending ? part.descending() : part).then("");
    }
    return key;
  }

 private:
  [[nodiscard]] ListKey item_key(SortField field) const {
    ListKey key;
    key.field(item_, {field, false});
    return key;
  }

  ListKey media_key(Slot file, SortField field) {
    const auto& store = items_.store();
    const auto& entry = store.at(file);
    const bool is_audio = entry.kind == ItemKind::audio;
    switch (field) {
      case SortField::title: return std::move(ListKey().text(sort_title_of(store, file)));
      case SortField::artist: return artists_.key_of(sort_artist_of(store, file));
      case SortField::album: return albums_.key_of(store.text(entry.album));
      case SortField::genre: return genres_.key_of(store.text(entry.genre));
      case SortField::track:
        item_.details.disc = is_audio ? disc_of(store, entry) : entry.disc;
        item_.track = entry.track;
        break;
      case SortField::date:
        item_.details.year = entry.year;
        item_.taken_at_s.reset();
        if (entry.has_taken_at || (!is_audio && entry.year == 0)) {
          item_.taken_at_s = zones_.date_of(store, file);
        }
        break;
      case SortField::added: item_.added_at_ms = entry.added_at_ms; break;
      case SortField::duration: item_.duration_ms = entry.duration_ms; break;
      case SortField::size: item_.size = entry.size; break;
      case SortField::kind: item_.kind = entry.kind; break;
    }
    return item_key(field);
  }

  const LibraryItems& items_;
  std::vector<SortKey> sort_;
  const TimeZones& zones_;
  Item item_;
  LastCollated artists_;
  LastCollated albums_;
  LastCollated genres_;
};

void sort_by(const LibraryItems& items, const std::vector<SortKey>& sort, ListSource& source) {
  source.leading_key = field_keys(items, sort.front());
  source.key = [fields = FieldKeys(items, sort), own = source.key](Ref ref) mutable {
    auto key = fields.key_of(ref);
    key += own ? own(ref) : std::string();
    return key;
  };
}

bool is_personal(Ref container) {
  const auto view = static_cast<View>(container.slot());
  return container.table() == Ref::Table::playlists ||
         (container.table() == Ref::Table::views &&
          ((view >= View::playlists && view <= View::queue) || view == View::next_up ||
           (view >= View::mix && view != View::episodes)));
}

/// Returns where deleted items are listed. For most built-in views, a request to show them makes no
/// difference and is reduced to `hidden`, so that both forms of the request share one cache entry.
Missing missing_in(const LibraryItems& items, const ListChoice& choice) {
  const auto container = choice.container;
  const bool shows_none = container.table() == Ref::Table::views &&
                          static_cast<View>(container.slot()) != View::favourites &&
                          choice.missing == Missing::shown;
  return shows_none || items.view().known() == nullptr ? Missing::hidden : choice.missing;
}

ListCache& cache_for(const LibraryItems& items, const ListChoice& choice) {
  auto& lists = items.index().lists();
  // A large folder is as costly to sort as a library-wide list, so it goes in the cache for those,
  // where browsing albums does not evict it.
  constexpr std::uint32_t short_folder_max = 1000;
  if (items.is_folder(choice.container) &&
      items.index().folders().child_count(items.store(), items.view().scope(),
                                          items.id(choice.container)) > short_folder_max) {
    return lists.views;
  }
  if (choice.container.table() != Ref::Table::views) {
    return lists.containers;
  }
  if (is_marked_view(static_cast<View>(choice.container.slot()))) {
    return missing_in(items, choice) == Missing::hidden ? lists.marked : lists.with_missing;
  }
  const bool is_narrowed =
      !choice.subject.is_zero() || choice.only_music || choice.only_photo_folders;
  return is_personal(choice.container) || is_narrowed ? lists.containers : lists.views;
}

}  // namespace

ListChoice choice_of(Ref container, const ListOptions& options, bool is_recursive) {
  return {.container = container,
          .sort = options.sort,
          .is_recursive = is_recursive,
          .subject = options.subject,
          .only_music = options.only_music,
          .only_photo_folders = options.only_photo_folders,
          .seed = options.seed,
          .filter = options.filter,
          .shuffles = options.shuffles,
          .continues = options.continues,
          .selection = options.selection,
          .form = options.form};
}

std::function<std::string(Ref)> field_keys(const LibraryItems& items, SortKey sort) {
  return [keys = FieldKeys(items, {sort})](Ref ref) mutable { return keys.key_of(ref); };
}

std::string sort_name(const std::vector<SortKey>& sort) {
  std::string name;
  for (const auto& each : sort) {
    name.append(each.is_descending ? "-" : "+")
        .append(std::to_string(static_cast<int>(each.field)));
  }
  return name;
}

OpenList open_list(const LibraryItems& items, const ListChoice& choice) {
  if (choice.form != ListForm{}) {
    return open_formed_list(items, choice);
  }
  if (choice.continues && items.id(choice.container) == view_id(View::resume)) {
    return open_continue_list(items, choice.only_music);
  }
  if (choice.shuffles) {
    auto ordered = choice;
    ordered.shuffles = false;
    return shuffled_list(open_list(items, ordered), choice.seed);
  }
  if (choice.selection) {
    return open_selected_list(items, choice);
  }
  if (asks_for_music(choice)) {
    return open_music_list(items, choice);
  }
  if (choice.filter != FilmFilter{}) {
    auto unfiltered = choice;
    unfiltered.filter = {};
    return filtered_list(items, open_list(items, unfiltered), choice);
  }
  const auto container = choice.container;
  const auto& view = items.view();
  const auto id = items.id(container);
  const bool is_root = container == Ref::root();
  auto& lists = items.index().lists();
  OpenList list;
  if (!is_root && !items.is_folder(container)) {
    list.source = collection_source(items, choice);
    // The name of a smart playlist's list changes with its songs, so a play need not end it.
    if (is_personal(container) &&
        (container.table() != Ref::Table::playlists || items.playlist(container).rules.empty())) {
      list.name = to_text(view.account()) +
                  std::to_string(static_cast<int>(missing_in(items, choice))) +
                  (view.is_narrowed() ? " narrowed " : " ");
    }
  } else if (choice.is_recursive) {
    list.source =
        is_root ? items.index().tree(items.store()) : subtree_source(items, container.slot());
    list.name = "below ";
  } else if (is_root && !view.scope().is_all()) {
    list.source = shared_folders_source(items);
  } else {
    list.order = choice.order ? *choice.order
                              : items.index().folders().order(items.store(), view.scope(), id);
    list.source = folder_source(items, items.store().parent_within(id), list.order, choice.subject);
    list.name = std::string("by ") + static_cast<char>(list.order) + ' ';
  }
  list.name.append(to_text(id)).append(sort_name(choice.sort));
  if (id == view_id(View::mix) || !choice.subject.is_zero()) {
    list.name.append(to_text(choice.subject)).append(std::to_string(choice.seed));
  }
  list.name.append(choice.only_photo_folders ? " folders" : "");
  list.name.append(playlist_stamp(items, container, choice.missing));
  list.is_sequence = !list.source.key;
  if (!choice.sort.empty()) {
    sort_by(items, choice.sort, list.source);
  }
  list.cached = is_root && choice.is_recursive && choice.sort.empty()
                    ? lists.tree
                    : cache_for(items, choice).get(list.name);
  return list;
}

}  // namespace hearth::home
