#include "actors/library/catalogue/folder_copies.hpp"

#include "actors/library/entries/item_trace.hpp"

#include <algorithm>

namespace hearth::home {

void FolderCopies::note_move(const ItemId& id, std::uint64_t new_key, const ItemId& new_parent,
                             const CatalogueStore& store) {
  const auto count = [&](const ItemId& parent, std::uint64_t key) {
    if (key != 0 && key != new_key) {
      ++copied_children_[{parent, new_parent}];
    }
  };
  const auto deletion = deletions_.find(id);
  if (const auto slot = store.find(id); slot != no_slot && !store.at(slot).is_playlist()) {
    count(store.at(slot).parent, store.at(slot).disk.key);
  } else if (deletion != deletions_.end() && store.gone().contains(id)) {
    count(deletion->second.parent, store.gone().at(id).trace.key);
    --lost_children_[deletion->second.parent];
    deletions_.erase(deletion);
  }
}

void FolderCopies::note_deleted(const StoredEntry& entry, WallTime now, bool awaits_copy) {
  constexpr std::size_t deletions_max = 50'000;
  if (entry.is_playlist()) {
    return;
  }
  ++lost_children_[entry.parent];
  if (deletions_.size() < deletions_max &&
      deletions_.try_emplace(entry.id, Deletion{entry.parent, now}).second && awaits_copy &&
      entry.is_folder()) {
    awaited_.push_back(entry.id);
  }
}

void FolderCopies::prune(WallTime oldest, const std::function<bool(const ItemId&)>& is_new,
                         const CatalogueStore& store) {
  std::erase_if(copied_children_, [&](const auto& pair) { return !is_new(pair.first.second); });
  std::erase_if(deletions_, [&](const auto& deletion) {
    return deletion.second.at < oldest || !store.gone().contains(deletion.first);
  });
  std::erase_if(awaited_, [this](const ItemId& id) { return !deletions_.contains(id); });
  lost_children_.clear();
  for (const auto& [id, deletion] : deletions_) {
    ++lost_children_[deletion.parent];
  }
}

Slot FolderCopies::copy_of(const ItemId& folder, const ItemTrace& trace,
                           const CatalogueStore& store) const {
  const auto lost = lost_children_.find(folder);
  for (auto at = copied_children_.lower_bound({folder, {}});
       at != copied_children_.end() && at->first.first == folder; ++at) {
    const auto copy = store.find(at->first.second);
    if (copy == no_slot || !likeness_of(trace, trace_of(store, copy)).name ||
        (lost != lost_children_.end() && lost->second >= at->second)) {
      continue;
    }
    auto children = store.children(at->first.second);
    std::erase_if(children, [&](Slot child) {
      return store.at(child).is_playlist() || store.at(child).is_cue_track();
    });
    if (children.size() == at->second) {
      return copy;
    }
  }
  return no_slot;
}

std::vector<GoneItem> FolderCopies::awaited(const CatalogueStore& store) const {
  std::vector<GoneItem> folders;
  folders.reserve(awaited_.size());
  for (const auto& id : awaited_) {
    folders.push_back(store.gone().at(id));
  }
  return folders;
}

}  // namespace hearth::home
