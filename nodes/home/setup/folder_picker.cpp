#include "nodes/home/setup/folder_picker.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/json_text.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <climits>
#include <fmt/format.h>
#include <iterator>
#include <memory>
#include <mntent.h>
#include <optional>
#include <set>
#include <sstream>
#include <strings.h>
#include <sys/stat.h>
#include <utility>

namespace hearth::setup {
namespace {

namespace fs = std::filesystem;

std::string_view unquoted(std::string_view text) {
  using Quotes = std::pair<std::string_view, std::string_view>;
  for (const auto& [open, close] :
       {Quotes{"\"", "\""}, Quotes{"'", "'"}, Quotes{"“", "”"}, Quotes{"‘", "’"}}) {
    const auto both = open.size() + close.size();
    if (text.size() >= both && text.starts_with(open) && text.ends_with(close)) {
      return text.substr(open.size(), text.size() - both);
    }
  }
  return text;
}

std::string unescaped(std::string_view text) {
  std::string plain;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '\\' && at + 1 < text.size()) {
      ++at;
    }
    plain += text[at];
  }
  return plain;
}

/// The absolute path that `text` stands for, without a trailing slash.
fs::path resolved(std::string text, const fs::path& home) {
  for (const std::string prefix : {"~", "$HOME"}) {
    if (text == prefix || text.starts_with(prefix + "/")) {
      text.replace(0, prefix.size(), ".");
    }
  }
  const auto path = (home / text).lexically_normal();
  return path.has_filename() ? path : path.parent_path();
}

bool is_windows_path(std::string_view text) {
  return text.size() >= 2 && std::isalpha(static_cast<unsigned char>(text[0])) != 0 &&
         text[1] == ':' && (text.size() == 2 || text[2] == '\\' || text[2] == '/');
}

/// As in smb://nas/music, \\nas\music, //nas/music and nas:/music.
bool is_network_share(std::string_view text) {
  const auto colon = text.find(":/");
  return text.starts_with("\\\\") || text.starts_with("//") ||
         (colon != std::string_view::npos && colon < text.find('/') && !text.starts_with("file:"));
}

/// What `typed` may mean. The first is the usual reading, and the one that errors name.
std::array<fs::path, 3> readings(const std::string& typed, const fs::path& home) {
  constexpr std::string_view scheme = "file://";
  std::string bare(unquoted(trim(typed)));
  if (bare.starts_with(scheme)) {
    bare = percent_decoded(bare.substr(scheme.size())).value_or(bare);
  }
  if (is_windows_path(bare)) {
    std::ranges::replace(bare, '\\', '/');
    bare = "/mnt/" + ascii_lower(bare.substr(0, 1)) + bare.substr(2);
  }
  return {resolved(bare, home), resolved(typed, home), resolved(unescaped(bare), home)};
}

Error unusable(const fs::path& folder, const std::error_code& why) {
  const auto reason = why == std::errc::no_such_file_or_directory
                          ? "does not exist: check the spelling, and that its drive is connected"
                      : why == std::errc::not_a_directory ? "is a file: choose a folder"
                      : why == std::errc::permission_denied
                          ? "may not be read by the user who runs Hearth: change its permissions"
                          : "cannot be read: " + why.message();
  return {ErrorCode::value_invalid, fmt::format("{} {}", folder_text(folder), reason)};
}

std::error_code try_opening(const fs::path& folder) {
  std::error_code failed;
  if (folder.native().find('\0') != std::string::npos) {
    return std::make_error_code(std::errc::invalid_argument);
  }
  const fs::directory_iterator opened(folder, failed);
  return failed;
}

/// The value of the last line `key="value"`.
std::optional<std::string> value_in(std::string_view user_dirs, const std::string& key) {
  std::optional<std::string> value;
  std::istringstream lines{std::string(user_dirs)};
  for (std::string line; std::getline(lines, line);) {
    if (const auto text = trim(line); text.starts_with(key + "=")) {
      value = unescaped(unquoted(text.substr(key.size() + 1)));
    }
  }
  return value;
}

Result<FolderListing> subfolders_of(const fs::path& folder) {
  FolderListing listing{folder, {}};
  if (folder.has_relative_path()) {
    listing.parent = folder.parent_path();
  }
  std::error_code failed;
  for (fs::directory_iterator entry(listing.path, failed), end; !failed && entry != end;
       entry.increment(failed)) {
    auto name = entry->path().filename().string();
    std::error_code ignored;
    if (name.starts_with('.') || !is_utf8(name) || !entry->is_directory(ignored)) {
      continue;
    }
    if (listing.names.size() == listed_folders_max) {
      listing.is_truncated = true;
      break;
    }
    listing.names.push_back(std::move(name));
  }
  if (failed) {
    return unusable(listing.path, failed);
  }
  std::sort(listing.names.begin(), listing.names.end(), [](const auto& left, const auto& right) {
    const int order = ::strcasecmp(left.c_str(), right.c_str());
    return order == 0 ? left < right : order < 0;
  });
  return listing;
}

/// `path` without symlinks, as far as it exists.
fs::path real_path(const fs::path& path) {
  std::error_code failed;
  const auto real = fs::weakly_canonical(path, failed);
  return resolved(failed ? path : real, "/");
}

/// Compares whole names, so /mnt2 is not within /mnt.
bool is_within(const fs::path& inner, const fs::path& outer) {
  return (inner / "").native().starts_with((outer / "").native());
}

bool is_below_real_roots(const fs::path& folder, const Folders& roots) {
  return std::ranges::any_of(roots,
                             [&](const auto& root) { return is_within(folder, real_path(root)); });
}

Error outside_roots() {
  return {ErrorCode::not_allowed,
          "this is outside the places that phones may use: allow it on the home's computer, under "
          "Settings, Folders and scan"};
}

/// `typed_path`. If `roots` is given, no reading outside them is tried, because the answer would
/// tell whether it exists.
Result<fs::path> best_reading(const std::string& typed, const fs::path& home,
                              const Folders* roots) {
  if (unquoted(trim(typed)).empty() || typed.size() >= PATH_MAX) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("give a folder's path of 1 to {} bytes, like ~/Music", PATH_MAX - 1)};
  }
  const auto meant = readings(typed, home);
  if ((typed + meant[0].native()).find('\0') != std::string::npos) {
    return Error{ErrorCode::value_invalid, "a path cannot hold a NUL character"};
  }
  // A name that really ends in a space or a quote wins over its tidied form.
  for (const auto& path : {meant[1], meant[0], meant[2]}) {
    const bool is_allowed = roots == nullptr || is_below_real_roots(real_path(path), *roots);
    if (std::error_code ignored; is_allowed && fs::exists(path, ignored)) {
      return path;
    }
  }
  const auto bare = unquoted(trim(typed));
  if (is_windows_path(bare)) {
    return Error{ErrorCode::value_invalid,
                 "this is a Windows path, and the home does not see that folder: type its Linux "
                 "path, such as /mnt/d/Music in WSL or /media in a container"};
  }
  if (is_network_share(bare)) {
    return Error{ErrorCode::value_invalid,
                 "this is a network share: mount it on the home's computer, and choose the folder "
                 "where it is mounted"};
  }
  return meant[0];
}

/// The readable folder that `typed` names, without symlinks.
Result<fs::path> folder_below_roots(const std::string& typed, const Folders& roots) {
  HEARTH_TRY_VALUE(path, best_reading(typed, user_places().home, &roots));
  // Resolved up to the part that exists, so that an error tells nothing of what is outside.
  std::error_code failed;
  const auto real = fs::weakly_canonical(path, failed);
  if (failed || !is_below_real_roots(real, roots)) {
    return outside_roots();
  }
  const auto why = try_opening(real);
  return why ? Result<fs::path>(unusable(path, why)) : real;
}

}  // namespace

UserPlaces user_places(const VariableLookup& lookup) {
  const fs::path home = lookup("HOME");
  return {home.is_absolute() ? resolved(".", home) : "/",
          user_folder(UserFolder::config, lookup).parent_path() / "user-dirs.dirs"};
}

Folders user_media_folders(std::string_view user_dirs, const fs::path& home) {
  Folders folders;
  for (const auto& [key, usual] :
       {std::pair{"XDG_MUSIC_DIR", "Music"}, std::pair{"XDG_VIDEOS_DIR", "Videos"},
        std::pair{"XDG_PICTURES_DIR", "Pictures"}}) {
    auto folder = resolved(value_in(user_dirs, key).value_or(usual), home);
    // xdg-user-dirs turns a folder off by pointing it at the home folder.
    if (folder != home && std::ranges::count(folders, folder) == 0) {
      folders.push_back(std::move(folder));
    }
  }
  return folders;
}

Folders suggested_folders(const UserPlaces& user) {
  constexpr std::size_t file_bytes_max = 64U << 10U;
  const auto bytes = read_file(user.user_dirs, file_bytes_max);
  auto folders = user_media_folders(
      bytes ? std::string(bytes.value().begin(), bytes.value().end()) : "", user.home);
  struct stat root {};
  struct stat media {};
  if (::stat("/", &root) == 0 && ::stat("/media", &media) == 0 && media.st_dev != root.st_dev) {
    folders.emplace_back("/media");  // Where a container gets its media.
  }
  std::erase_if(folders, [](const fs::path& folder) {
    return !is_utf8(folder.native()) || try_opening(folder);
  });
  return folders;
}

Folders mounted_disks() {
  std::set<fs::path> disks;
  const std::unique_ptr<FILE, int (*)(FILE*)> table(::setmntent("/proc/self/mounts", "re"),
                                                    ::endmntent);
  std::array<char, 16384> line{};
  for (mntent entry{}; table && ::getmntent_r(table.get(), &entry, line.data(),
                                              static_cast<int>(line.size())) != nullptr;) {
    const std::string path = entry.mnt_dir;
    // WSL keeps its own sockets in /mnt/wsl and /mnt/wslg.
    if ((path.starts_with("/media/") || path.starts_with("/run/media/") ||
         (is_within(path, "/mnt") && !path.starts_with("/mnt/wsl"))) &&
        is_utf8(path)) {
      disks.emplace(path);
    }
  }
  return {disks.begin(), disks.end()};
}

Result<fs::path> typed_folder(const std::string& typed, const fs::path& home) {
  auto folder = typed_path(typed, home);
  const auto why = folder ? try_opening(folder.value()) : std::error_code();
  return why ? unusable(folder.value(), why) : folder;
}

Result<Folders> chosen_folders(const std::vector<std::string>& typed, const Folders& served,
                               const fs::path& home) {
  if (typed.empty() || typed.size() > chosen_folders_max) {
    return Error{
        ErrorCode::value_invalid,
        fmt::format("choose 1 to {} folders; subfolders are included", chosen_folders_max)};
  }
  Folders folders;
  for (const auto& text : typed) {
    const auto known = std::ranges::find(served, text, folder_text);
    HEARTH_TRY_VALUE(folder,
                     known == served.end() ? typed_folder(text, home) : Result<fs::path>(*known));
    if (std::ranges::count(folders, folder) == 0) {
      folders.push_back(std::move(folder));
    }
  }
  return folders;
}

std::string folder_text(const fs::path& folder) {
  const auto& text = folder.native();
  return is_utf8(text) ? text : path_text(Bytes(text.begin(), text.end()));
}

Result<FolderListing> list_folders(const std::string& typed, const fs::path& home) {
  HEARTH_TRY_VALUE(folder, typed_folder(typed.empty() ? "~" : typed, home));
  auto listing = subfolders_of(folder);
  if (listing && typed.empty()) {
    listing.value().disks = mounted_disks();
  }
  return listing;
}

Result<fs::path> typed_path(const std::string& typed, const fs::path& home) {
  return best_reading(typed, home, nullptr);
}

Result<void> check_media_folder(const fs::path& folder, const OwnFolders& own) {
  const auto real = real_path(folder);
  const auto backups = real_path(own.backups);
  const bool is_data = is_within(real, real_path(own.data));
  const bool holds_chosen = own.backups != own.data / "backups" && is_within(backups, real);
  if (!is_data && !is_within(real, backups) && !holds_chosen) {
    return {};
  }
  return Error{ErrorCode::value_invalid,
               fmt::format("{} is where Hearth keeps its {}: choose another folder",
                           folder_text(folder), is_data ? "own data" : "backups")};
}

Result<fs::path> folder_for_backups(const std::string& typed, const fs::path& home,
                                    const fs::path& data) {
  auto folder = typed_path(typed, home);
  if (folder && folder.value() != data / "backups" &&
      is_within(real_path(folder.value()), real_path(data))) {
    return Error{ErrorCode::value_invalid,
                 "this is in the home's data folder: choose a folder on another disk"};
  }
  return folder;
}

Result<void> check_backups_outside(const Folders& media, const fs::path& chosen,
                                   const OwnFolders& own) {
  // The names come first, because a start must not wait for the disks of an unchanged choice.
  if (chosen / "" == own.data / "backups" / "" || chosen / "" == own.backups.parent_path() / "" ||
      real_path(chosen) == real_path(own.backups.parent_path())) {
    return {};
  }
  for (const auto& folder : media) {
    if (is_within(real_path(chosen), real_path(folder))) {
      return Error{ErrorCode::value_invalid,
                   "a backup holds the home's keys: choose a folder outside the media folder " +
                       folder_text(folder)};
    }
  }
  return {};
}

Folders suggested_roots() {
  Folders roots{"/media", "/mnt"};
  std::erase_if(roots, [](const fs::path& root) { return !is_there(root); });
  return roots;
}

bool is_below_roots(const fs::path& folder, const Folders& roots) {
  return std::ranges::any_of(roots, [&](const auto& root) { return is_within(folder, root); }) ||
         is_below_real_roots(folder, roots);
}

bool leads_out_of_roots(const fs::path& folder, const Folders& roots) {
  // The roots may be on disks that sleep or hang, so they are looked at only for a link.
  const auto real = real_path(folder);
  return real != folder && is_below_roots(folder, roots) && !is_below_real_roots(real, roots);
}

Result<FolderListing> list_below_roots(const std::string& typed, const Folders& roots,
                                       const OwnFolders& own) {
  if (typed.empty()) {
    FolderListing listing;
    std::ranges::transform(roots, std::back_inserter(listing.names), folder_text);
    return listing;
  }
  HEARTH_TRY_VALUE(folder, folder_below_roots(typed, roots));
  if (is_within(folder, real_path(own.data)) || is_within(folder, real_path(own.backups))) {
    return check_media_folder(folder, own).error();
  }
  auto listing = subfolders_of(folder);
  if (listing && !(listing.value().parent && is_below_real_roots(*listing.value().parent, roots))) {
    listing.value().parent = fs::path();
  }
  return listing;
}

Result<fs::path> folder_to_add(const std::string& typed, const Folders& roots,
                               const OwnFolders& own, const Folders& served) {
  HEARTH_TRY_VALUE(folder, folder_below_roots(typed, roots));
  HEARTH_TRY(check_media_folder(folder, own));
  const auto name = folder_text(folder);
  if (is_within(real_path(own.data), folder) || is_within(real_path(own.backups), folder)) {
    return Error{ErrorCode::value_invalid,
                 name + " holds Hearth's own data or backups: choose a folder inside it"};
  }
  for (const auto& each : served) {
    if (each != folder && is_within(folder, real_path(each))) {
      return Error{
          ErrorCode::value_invalid,
          fmt::format("{} is in the library already, as part of {}", name, folder_text(each))};
    }
  }
  return folder;
}

Result<fs::path> path_below_roots(const std::string& typed, const Folders& roots,
                                  const OwnFolders& own) {
  HEARTH_TRY_VALUE(path, best_reading(typed, user_places().home, &roots));
  const auto real = real_path(path);
  // A symlink is left if its target is missing, which the answer must not tell.
  bool has_link = false;
  std::error_code ignored;
  for (auto part = real; part.has_relative_path(); part = part.parent_path()) {
    has_link = has_link || fs::is_symlink(part, ignored);
  }
  if (has_link || !is_below_real_roots(real, roots)) {
    return outside_roots();
  }
  if (is_within(real, real_path(own.data)) || is_within(real, real_path(own.backups))) {
    return check_media_folder(real, own).error();
  }
  return real;
}

Result<fs::path> folder_to_remove(const std::string& text, const Folders& roots,
                                  const Folders& served) {
  const auto folder = std::ranges::find(served, text, folder_text);
  if (folder == served.end()) {
    return Error{ErrorCode::not_found, "this is none of the home's media folders"};
  }
  return is_below_roots(*folder, roots) ? Result(*folder) : outside_roots();
}

}  // namespace hearth::setup
