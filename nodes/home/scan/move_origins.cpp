#include "nodes/home/scan/move_origins.hpp"

#include <algorithm>

namespace hearth::home {

std::unique_ptr<MovedFile> MoveOrigins::find(const FoundFile& file, const FileIdentity& identity,
                                             const DiskState& disk) {
  const bool was_renamed = watcher_.take_renamed(file.path());
  // Only an odd key is unique. What a video or a described photo is follows from its path together
  // with answers of the prober that are not stored.
  if (file.known != nullptr || !is_inode_key(disk.key) || file.descriptions ||
      file.exclusion_bits() != 0) {
    return nullptr;
  }
  if (by_key_.empty()) {
    for (std::size_t at = 0; at < order_.known.size(); ++at) {
      by_key_.emplace_back(order_.known[at].second.disk.key, at);
    }
    std::sort(by_key_.begin(), by_key_.end());
  }
  const auto found =
      std::lower_bound(by_key_.begin(), by_key_.end(), std::pair(disk.key, std::size_t{0}));
  if (found == by_key_.end() || found->first != disk.key) {
    return nullptr;
  }
  const auto& known = order_.known[found->second].second;
  // A tagger may restore the mtime, and then only the ctime tells. But renaming a file changes its
  // ctime too, so that passes if the watcher saw the rename and no write.
  const bool is_unchanged = known.size == identity.size && known.mtime_ns == identity.mtime_ns &&
                            (known.disk.ctime_ns == disk.ctime_ns || was_renamed) &&
                            known.disk.sidecars == disk.sidecars && !known.is_video &&
                            !known.rejected;
  return is_unchanged ? std::make_unique<MovedFile>(MovedFile{&known, found->second, disk})
                      : nullptr;
}

void confirm_moves(Findings& found, std::vector<bool>& is_present) {
  for (auto& file : found.files) {
    if (file.moved && is_present[file.moved->position]) {
      file.moved.reset();
    } else if (file.moved) {
      is_present[file.moved->position] = true;
      found.walked.rewritten.push_back(file.moved->known->id);  // Its folder has not kept it.
    }
  }
}

}  // namespace hearth::home
