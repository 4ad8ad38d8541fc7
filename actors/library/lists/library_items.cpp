#include "actors/library/lists/library_items.hpp"

#include "actors/library/lists/film_marks.hpp"
#include "actors/library/lists/heirs.hpp"
#include "actors/library/lists/playlist_lists.hpp"
#include "messages/home/views.hpp"

#include <iterator>
#include <utility>

namespace hearth::home {

namespace {

View view_that_lists(Collection collection) {
  switch (collection) {
    case Collection::artist: return View::artists;
    case Collection::album: return View::albums;
    case Collection::genre: return View::genres;
    case Collection::month: return View::months;
    case Collection::series:
    case Collection::season: return View::series;
    default: return View::playlists;
  }
}

Item group_item(const CatalogueStore& store, const LibraryGroup& group) {
  Item item;
  item.collection = group.collection;
  item.title = group.title.empty() ? std::string(unknown_album) : group.title;
  item.added_at_ms = group.added_at_ms;
  if (group.collection == Collection::album) {
    item.artist = group.artist;
    item.album = group.title;
    item.duration_ms = group.duration_ms;
    item.details.album_artist = group.artist;
    item.details.genre = store.text(group.genre);
    item.details.year = group.year;
    item.details.is_compilation = group.is_compilation;
    item.details.is_audiobook = group.is_audiobook;
  }
  return item;
}

/// Finds visible versions of the videos among `ids` that the caller cannot see. The caller's own
/// playlists are updated to those versions eventually, but a family member's are not.
Successions seen_versions(const LibraryItems& items, const std::vector<ItemId>& ids,
                          bool with_missing) {
  const auto* known = with_missing ? nullptr : items.view().known();
  Successions found;
  for (const auto& id : ids) {
    const auto slot = items.store().find(id);
    const auto lost = slot == no_slot && known != nullptr ? known->find(id) : no_slot;
    const bool is_unseen_video = slot != no_slot
                                     ? items.store().at(slot).kind == ItemKind::video &&
                                           !items.index().has({Ref::Table::entries, slot})
                                     : lost != no_slot && known->at(lost).kind == ItemKind::video;
    if (auto succession =
            is_unseen_video ? find_succession(items, known, id, false) : std::nullopt) {
      found.emplace(id, std::move(*succession));
    }
  }
  return found;
}

}  // namespace

std::optional<Ref> LibraryItems::find(const ItemId& id) const {
  if (const auto slot = store().find(id);
      slot != no_slot && index().has({Ref::Table::entries, slot})) {
    return Ref(Ref::Table::entries, slot);
  }
  if (const auto named = view_with_id(id)) {
    return Ref(Ref::Table::views, static_cast<Slot>(named->view));
  }
  if (view().personal().playlists().contains(id)) {
    return find_playlist(*this, id);
  }
  auto group = groups().find(id);
  group = group == no_slot ? group_formerly(*this, id) : group;
  return group == no_slot ? find_playlist(*this, id) : Ref(Ref::Table::groups, group);
}

Result<Ref> LibraryItems::look_up(const ItemId& id) const {
  const auto ref = find(id);
  if (ref) {
    return *ref;
  }
  HEARTH_TRY(view().look_up(id));
  return Error{ErrorCode::item_unknown, "no item " + to_text(id)};
}

std::optional<Ref> LibraryItems::find_missing(const ItemId& id) const {
  const auto* known = view().known();
  const auto slot = known != nullptr && store().find(id) == no_slot ? known->find(id) : no_slot;
  if (slot == no_slot) {
    return std::nullopt;
  }
  // An entry without a media folder is an unmatched import. It needs no scope check, because only
  // the account that imported it knows its id.
  const auto& entry = known->at(slot);
  const bool is_seen = entry.is_folder()
                           ? view().scope().is_all() && !find(id)
                           : entry.folder == TextId::empty || known->is_in(view().scope(), slot);
  return is_seen ? std::optional(Ref(Ref::Table::missing, slot)) : std::nullopt;
}

Refs LibraryItems::files_among(const std::vector<ItemId>& ids, bool with_missing) const {
  Refs files;
  for (const auto& [each, place] : with_heirs(ids, seen_versions(*this, ids, with_missing))) {
    const auto slot = store().find(each);
    if (slot != no_slot && index().has({Ref::Table::entries, slot}) &&
        store().at(slot).is_media()) {
      files.emplace_back(Ref::Table::entries, slot);
    } else if (const auto missing = with_missing ? find_missing(each) : std::nullopt) {
      files.push_back(*missing);
    }
  }
  return files;
}

const Playlist& LibraryItems::playlist(Ref ref) const {
  const auto* other = foreign(ref);
  return other != nullptr ? *other->playlist
                          : std::next(view().personal().playlists().begin(), ref.slot())->second;
}

const ForeignPlaylist* LibraryItems::foreign(Ref ref) const {
  const auto own = view().personal().playlists().size();
  return ref.slot() < own ? nullptr : &view().foreign_playlists().at(ref.slot() - own);
}

ItemId LibraryItems::id(Ref ref) const {
  switch (ref.table()) {
    case Ref::Table::entries: return store().at(ref.slot()).id;
    case Ref::Table::groups: return groups().at(ref.slot()).id;
    case Ref::Table::playlists: return playlist(ref).id;
    case Ref::Table::missing: return view().known()->at(ref.slot()).id;
    case Ref::Table::views: break;
  }
  return view_id(static_cast<View>(ref.slot()));
}

Item LibraryItems::item(Ref ref) const {
  if (ref.is_missing()) {
    auto missing = view().known()->item(ref.slot());
    missing.parent = {};
    missing.track = missing.kind == ItemKind::container ? 0 : missing.track;
    missing.context.is_unavailable = missing.context.is_missing = true;
    return missing;
  }
  auto shown = ref.is_entry() ? view().shown(ref.slot()) : Item();
  if (ref.is_group()) {
    shown = group_item(store(), groups().at(ref.slot()));
    shown.details.tags = index().group_tags(store(), ref.slot());
  } else if (ref.table() == Ref::Table::playlists) {
    shown.collection = Collection::playlist;
    shown.title = playlist(ref).name;
    shown.added_at_ms = playlist(ref).created_at_ms;
  } else if (ref.table() == Ref::Table::views) {
    shown.collection = Collection::view;
    shown.title = view_with_id(id(ref)).value_or(ViewName{}).title;
  }
  shown.id = id(ref);
  if (shown.collection != Collection::folder && shown.collection != Collection::view) {
    shown.parent = view_id(view_that_lists(shown.collection));
  }
  return shown;
}

PersonalMarks LibraryItems::marks(Ref ref) const {
  if (const auto shared = shared_marks(*this, ref)) {
    return *shared;
  }
  return view().personal().marks_of(id(ref));
}

}  // namespace hearth::home
