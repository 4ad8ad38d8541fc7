#include "actors/library/catalogue/outdated_names.hpp"

#include <unordered_map>

namespace hearth::home {

std::vector<Slot> outdated_names(const ScanBatch& batch, const CatalogueStore& store) {
  std::unordered_map<std::uint64_t, const FileSeen*> by_inode;
  for (const auto& probed : batch.probed) {
    if (probed.file.disk.links != 0) {
      by_inode.emplace(probed.file.inode, &probed.file);
    }
  }
  auto slots = by_inode.empty() ? std::vector<Slot>() : store.slots();
  std::erase_if(slots, [&](Slot slot) {
    const auto& entry = store.at(slot);
    const auto found = by_inode.find(entry.inode);
    if (found == by_inode.end() || entry.is_cue_track()) {
      return true;
    }
    const auto& file = *found->second;
    return (entry.disk.key != file.disk.key && entry.fingerprint != file.fingerprint) ||
           (entry.disk.ctime_ns == file.disk.ctime_ns && entry.disk.links == file.disk.links);
  });
  return slots;
}

}  // namespace hearth::home
