#include "nodes/home/scan/drive_watcher.hpp"

#include <algorithm>
#include <fcntl.h>
#include <filesystem>
#include <iterator>
#include <mntent.h>
#include <poll.h>
#include <sys/stat.h>
#include <utility>

namespace hearth::home {

namespace {

constexpr const char* mount_table_path = "/proc/self/mounts";
constexpr std::size_t checked_places_max = 256;

}  // namespace

DriveWatcher::DriveWatcher(std::string folder, PathSet hung, DriveMonitor monitor)
    : folder_(std::move(folder)),
      hung_(std::move(hung)),
      monitor_(std::move(monitor)),
      mount_table_(::open(mount_table_path, O_RDONLY | O_CLOEXEC)),
      mounts_(mounts_inside()) {
  watch({}, false);
}

void DriveWatcher::forget(const ScanScope& scope) {
  std::erase_if(places_, [&](const auto& place) {
    const auto& [path, is_missing] = place.first;
    return (is_missing || !path.empty()) && scope.reaches(path);
  });
}

void DriveWatcher::watch(const std::string& path, bool is_missing) {
  if (places_.size() < checked_places_max && !places_.contains({path, is_missing}) &&
      find_enclosing(hung_, path) == nullptr) {
    places_[{path, is_missing}] = signature_of(path, is_missing);
  }
}

std::vector<std::string> DriveWatcher::take_changed(bool may_wake) {
  std::vector<std::string> changed;
  // proc(5): the table raises POLLPRI once after a mount or unmount.
  if (pollfd table{mount_table_.get(), POLLPRI, 0}; ::poll(&table, 1, 0) > 0) {
    const auto before = std::exchange(mounts_, mounts_inside());
    std::set_symmetric_difference(before.begin(), before.end(), mounts_.begin(), mounts_.end(),
                                  std::back_inserter(changed));
    may_wake = true;
  }
  for (auto& [place, signature] : places_) {
    if (!may_wake && signature != Signature{}) {
      continue;
    }
    const auto current = signature_of(place.first, place.second);
    if (std::exchange(signature, current) != current) {
      changed.push_back(place.first);
    }
  }
  return changed;
}

DriveWatcher::Signature DriveWatcher::signature_of(const std::string& path, bool is_missing) const {
  struct stat status {};
  if (::stat(join_path(folder_, path).c_str(), &status) != 0) {
    return {};
  }
  const auto changed = static_cast<std::uint64_t>(status.st_ctim.tv_sec ^ status.st_ctim.tv_nsec);
  return {status.st_dev, status.st_ino, status.st_mode,
          status.st_uid, status.st_gid, is_missing ? changed : 0};
}

PathSet DriveWatcher::mounts_inside() {
  PathSet mounts;
  if (hung_.contains("")) {
    return mounts;
  }
  std::error_code error;
  const auto prefix = (std::filesystem::canonical(folder_, error) / "").string();
  auto* table = error ? nullptr : ::setmntent(mount_table_path, "re");
  if (table == nullptr) {
    return mounts;
  }
  std::array<char, 16384> line{};
  for (mntent entry{};
       ::getmntent_r(table, &entry, line.data(), static_cast<int>(line.size())) != nullptr;) {
    if (const std::string_view path = entry.mnt_dir; path.starts_with(prefix)) {
      monitor_.add(folder_, *mounts.emplace(path.substr(prefix.size())).first);
    }
  }
  ::endmntent(table);
  return mounts;
}

}  // namespace hearth::home
