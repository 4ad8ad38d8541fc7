#include "actors/library/indexes/library_view.hpp"

#include "actors/library/catalogue/merged_items.hpp"
#include "actors/library/entries/kept_pictures.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

LibraryView::LibraryView(const CatalogueMachine& machine, LibraryScope scope)
    : machine_(machine), scope_(std::move(scope)) {}

bool LibraryView::has(const CatalogueEntry& entry) const {
  return scope_.contains(entry.folder, entry.path);
}

std::optional<CatalogueEntry> LibraryView::find(const ItemId& id) const {
  const auto entry = machine_.find(id);
  return entry && has(*entry) ? entry : std::nullopt;
}

std::optional<CatalogueEntry> LibraryView::find(const LibraryPlace& place) const {
  const auto slot = machine_.store().find(place.folder, place.path);
  return slot == no_slot ? std::nullopt : find(machine_.store().at(slot).id);
}

Result<CatalogueEntry> LibraryView::look_up(const ItemId& id) const {
  if (scope_.is_all()) {
    return machine_.look_up(id);
  }
  // Where a file was that is gone, nothing says any more.
  const auto entry = find(id);
  return entry ? Result<CatalogueEntry>(*entry)
               : Error{ErrorCode::item_unknown, "no item " + to_text(id)};
}

Item LibraryView::shown(const CatalogueEntry& entry) const {
  return shown(store().find(entry.item.id));
}

Item LibraryView::shown(Slot slot) const {
  auto item = store().item(slot);
  item.details.film.viewing = {};  // It is the owner's, and guests may see the video.
  const auto& entry = store().at(slot);
  if (entry.is_lone_folder() ||
      !scope_.contains(store().text(entry.folder), store().text(entry.directory))) {
    item.parent = {};
  } else if (item.parent.is_zero() && !entry.name().empty() && !scope_.is_all()) {
    // Somebody who was given the only media folder sees it as a folder, as if there were several.
    const auto top = store().find(store().text(entry.folder), "");
    item.parent = top == no_slot ? item.parent : store().at(top).id;
  }
  if (!shows_cover(entry)) {
    item.art_extension.clear();
  }
  hide_kept_pictures(item, entry.art_extension != TextId::empty);
  item.context.is_unavailable = store().is_unavailable(slot);
  return item;
}

void LibraryView::set_account(const AccountId& account, const PersonalData& personal,
                              const CatalogueStore* known) {
  account_ = account;
  known_ = known;
  personal_ = &personal;
}

const PersonalData& LibraryView::personal() const {
  static const PersonalData nothing;
  return personal_ == nullptr ? nothing : *personal_;
}

const std::vector<ForeignPlaylist>& LibraryView::foreign_playlists() const {
  if (foreign_playlists_) {
    return *foreign_playlists_;
  }
  auto& found = foreign_playlists_.emplace();
  if (!household_.name_of) {
    return found;
  }
  for (const auto& [account, data] : *household_.accounts) {
    const bool shares = account != account_ &&
                        std::ranges::any_of(data.playlists(),
                                            [](const auto& each) { return each.second.is_shared; });
    const auto owner = shares ? household_.name_of(account) : std::nullopt;
    for (const auto& [id, playlist] : data.playlists()) {
      if (owner && playlist.is_shared) {
        found.push_back({&playlist, &data, *owner, account});
      }
    }
  }
  return found;
}

const std::map<AccountId, PersonalData>& LibraryView::accounts() const {
  static const std::map<AccountId, PersonalData> none;
  return household_.accounts == nullptr ? none : *household_.accounts;
}

const PersonalData& LibraryView::followed_files() const {
  static const PersonalData nothing;
  const auto found = accounts().find(playlist_files_account);
  return found == accounts().end() ? nothing : found->second;
}

LibraryView LibraryView::of_account(const AccountId& account, LibraryScope scope) const {
  LibraryView view(machine_, std::move(scope));
  view.account_ = account;
  view.household_ = {.accounts = household_.accounts, .now = household_.now};
  if (const auto found = accounts().find(account); found != accounts().end()) {
    view.personal_ = &found->second;
  }
  return view;
}

LibraryScope LibraryView::scope_of(const AccountId& account) const {
  if (account.is_zero()) {
    return LibraryScope::all();
  }
  if (household_.scope_of && is_of_family(account)) {
    return household_.scope_of(account);
  }
  return account == account_ ? household_.callers_scope : LibraryScope();
}

LibraryView LibraryView::within(const std::vector<ItemId>& folders) const {
  auto narrowed = *this;
  if (folders.empty() || std::ranges::any_of(folders, &ItemId::is_zero)) {
    return narrowed;
  }
  std::vector<LibraryPlace> places;
  for (const auto& id : folders) {
    const auto slot = store().find(survivor_of(id, store()));
    if (slot != no_slot && store().at(slot).is_folder() && store().is_in(scope_, slot)) {
      places.push_back({store().text(store().at(slot).folder), store().path(slot)});
    }
  }
  narrowed.scope_ = LibraryScope(std::move(places));
  narrowed.is_narrowed_ = true;
  return narrowed;
}

bool LibraryView::shows_cover(const StoredEntry& entry) const {
  const auto cover = approved_.gives ? cover_file(store(), entry) : no_slot;
  return has_cover(store(), scope_, entry) && (cover == no_slot || gives(cover));
}

bool LibraryView::shows_picture(const StoredEntry& entry) const {
  return entry.is_media() && (entry.kind != ItemKind::audio || shows_cover(entry));
}

Slot cover_file(const CatalogueStore& store, const StoredEntry& entry) {
  const auto& path = store.text(entry.art_path);
  return path.empty() ? no_slot : store.find(store.text(entry.folder), path);
}

bool has_cover(const CatalogueStore& store, const LibraryScope& scope, const StoredEntry& entry) {
  return entry.art_extension != TextId::empty &&
         (entry.art_path == TextId::empty ||
          scope.contains(store.text(entry.folder), store.text(entry.art_path)));
}

bool has_picture(const CatalogueStore& store, const LibraryScope& scope, const StoredEntry& entry) {
  return entry.is_media() && (entry.kind != ItemKind::audio || has_cover(store, scope, entry));
}

std::string path_in_scope(const LibraryView& view, Slot file) {
  auto path = view.store().path(file);
  const auto& folder = view.store().text(view.store().at(file).folder);
  for (const auto& place : view.scope().places()) {
    if (place.folder == folder && path.starts_with(place.path + '/')) {
      return path.substr(place.path.rfind('/') + 1);
    }
  }
  return path;
}

}  // namespace hearth::home
