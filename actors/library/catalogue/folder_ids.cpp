#include "actors/library/catalogue/folder_ids.hpp"

#include "actors/library/catalogue/merged_items.hpp"
#include "messages/seal/folder_id.hpp"

#include <utility>

namespace hearth::home {

FolderId FolderIds::id_of(const ItemId& folder) const {
  return seal::folder_id(key_, folder);
}

void FolderIds::put(const CatalogueEntry& entry) {
  if (entry.item.kind == ItemKind::container && entry.item.collection == Collection::folder) {
    places_.insert_or_assign(id_of(entry.item.id), LibraryPlace{entry.folder, entry.path});
  }
}

void FolderIds::apply(const CatalogueEvent& event) {
  if (const auto* added = std::get_if<ItemAdded>(&event)) {
    put(added->entry);
  } else if (const auto* changed = std::get_if<ItemChanged>(&event)) {
    put(changed->entry);
  } else if (const auto* removed = std::get_if<ItemRemoved>(&event)) {
    places_.erase(id_of(removed->item));
  }
}

void FolderIds::restore(const CatalogueMachine& machine) {
  places_.clear();
  survivors_.clear();
  const auto& store = machine.store();
  std::multimap<std::uint64_t, ItemId> merged;
  for (const auto& [id, gone] : store.gone()) {
    if (gone.trace.content == 0 && is_merged(gone)) {
      merged.emplace(gone.trace.key, id);
    }
  }
  for (const auto slot : store.slots()) {
    if (const auto& entry = store.at(slot);
        entry.is_folder() && entry.collection == Collection::folder) {
      places_.emplace(id_of(entry.id), LibraryPlace{store.text(entry.folder), store.path(slot)});
      for (auto [at, end] = merged.equal_range(merged_key(entry.id)); at != end; ++at) {
        survivors_.emplace(id_of(at->second), id_of(entry.id));
      }
    }
  }
}

const LibraryPlace* FolderIds::find(const FolderId& folder) const {
  const auto survivor = survivors_.find(folder);
  const auto found = places_.find(survivor == survivors_.end() ? folder : survivor->second);
  return found == places_.end() ? nullptr : &found->second;
}

LibraryScope FolderIds::scope_of(const std::vector<FolderId>& folders) const {
  std::vector<LibraryPlace> places;
  for (const auto& folder : folders) {
    if (const auto* place = find(folder)) {
      places.push_back(*place);
    }
  }
  return LibraryScope(std::move(places));
}

}  // namespace hearth::home
