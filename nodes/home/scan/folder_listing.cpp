#include "nodes/home/scan/folder_listing.hpp"

#include "actors/library/entries/scan_scope.hpp"
#include "nodes/home/scan/media_type.hpp"

#include <algorithm>
#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>

namespace hearth::home {

std::optional<FolderListing> read_listing(int fd, const std::function<bool()>& stopped) {
  FolderListing listing;
  std::vector<char> buffer(16384);  // Not on the stack, because the walk is recursive.
  for (ssize_t got = 0; (got = ::getdents64(fd, buffer.data(), buffer.size())) != 0;) {
    if (got < 0 || stopped()) {
      return std::nullopt;
    }
    for (ssize_t at = 0; at < got;) {
      const auto* entry = reinterpret_cast<const dirent64*>(buffer.data() + at);
      at += entry->d_reclen;
      const std::string_view name = entry->d_name;
      bool is_folder = entry->d_type == DT_DIR || entry->d_type == DT_LNK;
      if (struct stat status{}; entry->d_type == DT_UNKNOWN && !stopped()) {
        is_folder = ::fstatat(fd, entry->d_name, &status, AT_SYMLINK_NOFOLLOW) != 0 ||
                    S_ISDIR(status.st_mode) || S_ISLNK(status.st_mode);
      }
      if (name != "." && name != "..") {
        (is_folder ? listing.folders : listing.files).emplace_back(name);
      }
    }
  }
  std::sort(listing.files.begin(), listing.files.end());
  std::sort(listing.folders.begin(), listing.folders.end());
  return listing;
}

PassedOver drop_skipped(const std::string& path, FolderListing& listing,
                        const Exclusions& exclusions, HiddenPlaces& hidden) {
  PassedOver passed;
  for (const bool is_folder : {false, true}) {
    std::erase_if(is_folder ? listing.folders : listing.files, [&](const std::string& name) {
      if (!is_folder && is_ignore_file(name)) {
        return true;
      }
      if (is_housekeeping(name)) {
        ++passed.system;
        return true;
      }
      auto reason = exclusions.reason_for(name, is_folder, Hides::everything);
      if (reason.empty() && is_hidden_name(name) && (is_folder || media_type_of(name) != nullptr)) {
        reason = hidden_by_system;
      }
      if (!reason.empty()) {
        hidden[join_path(path, name)] = {reason, is_folder};
      }
      return !reason.empty();
    });
  }
  return passed;
}

}  // namespace hearth::home
