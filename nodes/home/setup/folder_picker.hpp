#pragma once
// Finds, lists and checks the folders that a person may choose. All functions that look at a disk
// block for as long as that disk likes.

#include "messages/base/result.hpp"
#include "messages/base/user_folders.hpp"

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::setup {

using Folders = std::vector<std::filesystem::path>;

inline constexpr std::size_t chosen_folders_max = 64;
inline constexpr std::size_t listed_folders_max = 1000;

struct UserPlaces {
  std::filesystem::path home;       ///< "/" for a user who has none.
  std::filesystem::path user_dirs;  ///< The file of xdg-user-dirs.
};

[[nodiscard]] UserPlaces user_places(const VariableLookup& lookup = process_variable);

/// The music, video and picture folders that `user_dirs`, the text of a user-dirs.dirs file, names.
/// One that it does not name has its English name in `home`. It looks at no disk.
[[nodiscard]] Folders user_media_folders(std::string_view user_dirs,
                                         const std::filesystem::path& home);

/// Those of the user's media folders that exist.
[[nodiscard]] Folders suggested_folders(const UserPlaces& user);

/// Where disks and shares are mounted below /media, /run/media and /mnt. It looks at no disk.
[[nodiscard]] Folders mounted_disks();

/// The absolute path of a readable folder. `typed` may have spaces or quotes around it, a shell's
/// backslashes, `~`, `$HOME` or `file://`, and is relative to `home`. A Windows path is looked for
/// where WSL mounts its drive. Error: `value_invalid`.
[[nodiscard]] Result<std::filesystem::path> typed_folder(const std::string& typed,
                                                         const std::filesystem::path& home);

/// `typed_folder` of each, without repeats. Folders in `served` are not looked at, because their
/// drives may be unplugged. Error: `value_invalid`, also for none or too many.
[[nodiscard]] Result<Folders> chosen_folders(const std::vector<std::string>& typed,
                                             const Folders& served,
                                             const std::filesystem::path& home);

/// `folder` in UTF-8, as `chosen_folders` recognises it.
[[nodiscard]] std::string folder_text(const std::filesystem::path& folder);

struct FolderListing {
  std::filesystem::path path;
  std::vector<std::string> names;  ///< Sorted. Hidden names and those not in UTF-8 are left out.
  bool is_truncated = false;
  std::optional<std::filesystem::path> parent = {};  ///< Empty path: the list of the roots.
  Folders disks = {};                                ///< Shortcuts, where the picker starts.
};

/// The subfolders of `typed`, or of `home` if that is empty. Error: `value_invalid`.
[[nodiscard]] Result<FolderListing> list_folders(const std::string& typed,
                                                 const std::filesystem::path& home);

/// Like `typed_folder`, for a file or folder that need not exist. Error: `value_invalid`.
[[nodiscard]] Result<std::filesystem::path> typed_path(const std::string& typed,
                                                       const std::filesystem::path& home);

/// Where a home keeps its data and its backups. Neither may become a media folder.
struct OwnFolders {
  std::filesystem::path data;
  std::filesystem::path backups;
};

/// Error: `value_invalid` if `folder` is in one of `own`, or holds the one chosen for backups.
[[nodiscard]] Result<void> check_media_folder(const std::filesystem::path& folder,
                                              const OwnFolders& own);

/// `typed_path`, unless that is in the data folder. Error: `value_invalid`.
[[nodiscard]] Result<std::filesystem::path> folder_for_backups(const std::string& typed,
                                                               const std::filesystem::path& home,
                                                               const std::filesystem::path& data);

/// Error: `value_invalid` if `chosen` is in one of `media`, unless backups go there already.
[[nodiscard]] Result<void> check_backups_outside(const Folders& media,
                                                 const std::filesystem::path& chosen,
                                                 const OwnFolders& own);

// The rest is for logins, which may use only what is below the `roots` once symlinks are resolved.
// Anything else is `not_allowed`, whether it exists or not.

/// Those of /media and /mnt that exist.
[[nodiscard]] Folders suggested_roots();

/// It does not look at `folder`, whose disk may be missing.
[[nodiscard]] bool is_below_roots(const std::filesystem::path& folder, const Folders& roots);

/// Whether `folder` is below the roots by its name, while a symlink on its way leads out of them.
[[nodiscard]] bool leads_out_of_roots(const std::filesystem::path& folder, const Folders& roots);

/// The subfolders of `typed`, or the roots if that is empty. Errors: also `value_invalid`.
[[nodiscard]] Result<FolderListing> list_below_roots(const std::string& typed, const Folders& roots,
                                                     const OwnFolders& own);

/// The path of `typed` without symlinks. Errors: also `value_invalid`, as for a folder that holds
/// one of `own`, or is in one of `served`.
[[nodiscard]] Result<std::filesystem::path> folder_to_add(const std::string& typed,
                                                          const Folders& roots,
                                                          const OwnFolders& own,
                                                          const Folders& served);

/// The path of `typed` without symlinks, for a file or folder that need not exist. Errors: also
/// `value_invalid`, as for one in `own`.
[[nodiscard]] Result<std::filesystem::path> path_below_roots(const std::string& typed,
                                                             const Folders& roots,
                                                             const OwnFolders& own);

/// The one of `served` whose `folder_text` is `text`. Errors: also `not_found`.
[[nodiscard]] Result<std::filesystem::path> folder_to_remove(const std::string& text,
                                                             const Folders& roots,
                                                             const Folders& served);

}  // namespace hearth::setup
