#include "nodes/common/support/files/folder_anchor.hpp"

#include <array>
#include <cerrno>
#include <fcntl.h>
#include <mutex>
#include <sys/inotify.h>
#include <unistd.h>
#include <vector>

namespace hearth {
namespace {

struct DroppedAnchors {
  std::mutex mutex;
  std::vector<std::weak_ptr<const FolderAnchor>> all;
};

DroppedAnchors& dropped_anchors() {
  static auto* const anchors = new DroppedAnchors;  // A thread on a hung disk may outlive `main`.
  return *anchors;
}

}  // namespace

std::shared_ptr<const FolderAnchor> FolderAnchor::drop(const std::filesystem::path& folder,
                                                       const std::filesystem::path& file) {
  auto anchor = std::make_shared<FolderAnchor>();
  anchor->folder_ = folder;
  anchor->file_ = file;
  anchor->held_ = UniqueFd(::open(file.c_str(), O_RDONLY | O_CLOEXEC));
  ::stat(file.c_str(), &anchor->status_);
  // Without a watch, the loss is noticed at the next write. An unlink changes a file's attributes.
  anchor->events_ = UniqueFd(::inotify_init1(IN_NONBLOCK | IN_CLOEXEC));
  ::inotify_add_watch(anchor->events_.get(), file.c_str(), IN_ATTRIB | IN_MOVE_SELF);
  for (auto at = file.parent_path(); at.has_relative_path(); at = at.parent_path()) {
    ::inotify_add_watch(anchor->events_.get(), at.c_str(), IN_MOVE_SELF);
  }
  auto& anchors = dropped_anchors();
  const std::lock_guard lock(anchors.mutex);
  std::erase_if(anchors.all, [](const auto& each) { return each.expired(); });
  anchors.all.push_back(anchor);
  return anchor;
}

Result<void> FolderAnchor::check_around(const std::filesystem::path& path) {
  std::unique_lock lock(dropped_anchors().mutex);
  const auto all = dropped_anchors().all;
  lock.unlock();
  for (const auto& each : all) {
    const auto anchor = each.lock();
    if (!anchor || !(path / "").native().starts_with((anchor->folder_ / "").native())) {
      continue;
    }
    HEARTH_TRY(anchor->check());
  }
  return {};
}

Result<void> FolderAnchor::check() const {
  struct stat now {};
  const bool is_gone =
      ::stat(file_.c_str(), &now) != 0
          ? errno == ENOENT || errno == ENOTDIR
          : status_.st_ino != 0 && (now.st_dev != status_.st_dev || now.st_ino != status_.st_ino);
  return is_gone ? folder_is_gone(folder_) : Result<void>();
}

Result<void> FolderAnchor::check_if_touched() const {
  std::array<char, 4096> events{};
  return ::read(events_.get(), events.data(), events.size()) > 0 ? check() : Result<void>();
}

Error folder_is_gone(const std::filesystem::path& folder) {
  return {ErrorCode::disk_failed,
          "the data folder " + folder.string() +
              " was deleted, moved or replaced while it was in use: put it back or restore a "
              "backup, and start again"};
}

}  // namespace hearth
