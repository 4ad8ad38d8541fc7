#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <filesystem>
#include <memory>
#include <sys/stat.h>

namespace hearth {

/// FolderAnchor notices that a data folder in use was deleted, moved or replaced. Writes to its
/// open files would still succeed, and be lost. While it lives, `make_folder` does not bring the
/// folder back. Any thread may call it.
class FolderAnchor final {
 public:
  /// `file` is one in `folder` that is never replaced while the folder is in use.
  [[nodiscard]] static std::shared_ptr<const FolderAnchor> drop(const std::filesystem::path& folder,
                                                                const std::filesystem::path& file);
  /// `check` of the anchor whose folder is or holds the absolute `path`, if there is one.
  [[nodiscard]] static Result<void> check_around(const std::filesystem::path& path);

  /// Error: `folder_is_gone`. A disk that is slow only delays the answer, and one that fails in
  /// another way passes.
  [[nodiscard]] Result<void> check() const;
  /// `check`, but only if inotify has reported something, so that an idle disk is left alone.
  [[nodiscard]] Result<void> check_if_touched() const;

 private:
  std::filesystem::path folder_;
  std::filesystem::path file_;
  UniqueFd held_;  ///< Keeps another file from getting its inode number.
  UniqueFd events_;
  struct stat status_ {};
};

/// The `disk_failed` of a data folder that is no longer there, with the remedy.
[[nodiscard]] Error folder_is_gone(const std::filesystem::path& folder);

}  // namespace hearth
