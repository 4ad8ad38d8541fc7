#include "actors/library/links/linked_item.hpp"

#include "actors/library/catalogue/merged_items.hpp"
#include "actors/library/entries/film_files.hpp"
#include "actors/library/entries/kept_pictures.hpp"
#include "actors/library/entries/motion_photos.hpp"
#include "actors/library/lists/film_context.hpp"
#include "actors/library/lists/whole_film.hpp"
#include "messages/home/library_question.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

bool names_a_folder(const CatalogueStore& store, const ItemId& id) {
  const auto slot = store.find(id);
  return slot != no_slot && store.at(slot).is_folder();
}

Error outside_the_link() {
  return {ErrorCode::item_unknown, "this link does not contain such an item"};
}

}  // namespace

LinkedItem::LinkedItem(const CatalogueIndex& index, const LibraryView& owner, const ItemId& root,
                       bool has_all_parts, const ItemId& alias)
    : index_(index),
      root_(root),
      alias_(alias.is_zero() ? root : alias),
      is_folder_(names_a_folder(owner.store(), root)),
      has_all_parts_(has_all_parts),
      view_(is_folder_ ? owner.within({root}) : owner) {}

bool LinkedItem::contains(const ItemId& item) const {
  if (const auto photo = file_holding(view_.store(), item); photo != item) {
    return contains(photo);
  }
  if (const auto picture = view_.store().find(item) == no_slot
                               ? find_kept_picture(view_.store(), view_.scope(), item)
                               : std::nullopt) {
    return contains(picture->video);
  }
  if (is_folder_) {
    return view_.find(item).has_value();
  }
  const auto& store = view_.store();
  const auto slot = store.find(item);
  if (slot != no_slot && store.at(slot).is_media() && !view_.gives(slot)) {
    return false;
  }
  if (item == root_ || index_.lists(root_, item, view_)) {
    return true;
  }
  const auto still = slot == no_slot ? no_slot : still_of(store, store.at(slot));
  if (still != no_slot) {
    return contains(store.at(still).id);
  }
  const auto items = index_.items(view_);
  if (const auto first = store.find(root_); has_all_parts_ && first != no_slot) {
    const auto parts = version_holding(items, first);
    return parts.front() == first && std::ranges::count(parts, slot) != 0;
  }
  // A playlist lists only the first of the files that are one film.
  if (slot != no_slot && store.at(slot).kind == ItemKind::video) {
    const auto first = store.at(version_holding(items, slot).front()).id;
    if (first != item && first != root_ && index_.lists(root_, first, view_)) {
      return true;
    }
  }
  return FilmDescriber(items).belongs_to(root_, item);
}

Result<ItemsPage> LinkedItem::answer(const LibraryQuestion& question) const {
  if (const auto* show = std::get_if<ShowItem>(&question)) {
    const auto item = show->item == alias_ ? root_ : survivor_of(show->item, view_.store());
    auto page = contains(item) ? index_.show({item}, view_) : outside_the_link();
    if (page && (show->item == alias_ || show->item == item)) {
      page.value().items.front().id = show->item;  // Keep the id asked for. It may be an alias.
    }
    return redacted(std::move(page));
  }
  const auto* browse = std::get_if<BrowseItems>(&question);
  if (browse == nullptr) {
    return Error{ErrorCode::not_allowed, "a link can only be browsed and played"};
  }
  auto query = *browse;
  query.parent = query.parent.is_zero() || query.parent == alias_ ? root_ : query.parent;
  query.within.clear();
  query.options.for_export = false;
  return contains(query.parent) ? redacted(index_.browse(query, view_)) : outside_the_link();
}

LibraryScope LinkedItem::scope_for(const ItemId& item) const {
  return contains(item) ? view_.scope() : LibraryScope();
}

Result<ItemsPage> LinkedItem::redacted(Result<ItemsPage> page) const {
  HEARTH_TRY(page);
  page.value().revision = 0;
  for (auto& item : page.value().items) {
    if (item.id == root_ || item.id == alias_) {
      item.parent = {};
    } else if (!is_folder_) {
      item.parent = alias_;
    }
    item.context.album = {};
    item.context.artist = {};
    item.context.namesakes.clear();
    item.context.marks = {};
    item.context.languages = {};
    item.context.playlist = {};
    std::erase_if(item.versions, [this](const Item& each) { return !contains(each.id); });
    item.versions.resize(item.versions.size() > 1 ? item.versions.size() : 0);
    for (auto& version : item.versions) {
      version.parent = item.parent;
      version.context.marks = {};
    }
    auto& film = item.context.film;
    film.progress = {};
    // A share link to a cropped photo must not reveal the id of the uncropped original.
    std::erase_if(film.other_files, [this](const ItemId& id) { return !contains(id); });
    for (auto* id : {&film.series, &film.season, &film.next, &film.poster, &film.backdrop,
                     &film.shot, &film.motion, &item.card}) {
      *id = id->is_zero() || contains(*id) ? *id : ItemId{};
    }
    film.poster_stamp = film.poster.is_zero() ? std::uint16_t{0} : film.poster_stamp;
    film.backdrop_stamp = film.backdrop.is_zero() ? std::uint16_t{0} : film.backdrop_stamp;
  }
  return page;
}

}  // namespace hearth::home
