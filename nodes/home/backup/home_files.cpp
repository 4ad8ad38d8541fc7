#include "nodes/home/backup/home_files.hpp"

#include "messages/seal/root_changes.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/config/cluster_file.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
#include "nodes/common/support/config/toml_file.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <array>
#include <deque>
#include <system_error>
#include <utility>

namespace hearth::backup {
namespace {

namespace fs = std::filesystem;

bool is_disposable(std::string_view part, bool is_at_top) {
  constexpr std::array<std::string_view, 13> at_top{
      "log",         "cache",     "backups", "mark",    "copied",  "admin",    "api",
      "space_probe", "restoring", "role",    "outside", "tv_apps", "rejoining"};
  // "outside" has people's keys for other services, and answers that may not be kept for long.
  // A recovery key waits in the folder only until its owner has stored it elsewhere.
  return part == "lock" || part.ends_with(".new") || part.ends_with(backup_suffix) ||
         part.starts_with("recovery-key") ||
         (is_at_top && (std::ranges::count(at_top, part) != 0 || part.starts_with("replaced-") ||
                        part.ends_with(".flag")));
}

/// A file that this user may not read is not known to be damaged.
template <class T>
bool shows_damage(const Result<T>& read) {
  return !read && read.error().code != ErrorCode::not_readable;
}

Result<void> check_cluster_files(const fs::path& data) {
  HEARTH_TRY_VALUE(cluster, load_cluster(data / "cluster.toml"));
  HEARTH_TRY_VALUE(filed, load_node_list(data / "node_list", cluster));
  return check_may_follow(data, cluster, filed.list, seal::generation_of(filed.bytes));
}

}  // namespace

bool is_home_file(std::string_view name) {
  constexpr std::size_t name_bytes_max = 1024;
  if (name.size() > name_bytes_max ||
      name.find_first_of(std::string_view("\0\n", 2)) != std::string_view::npos) {
    return false;
  }
  for (std::size_t begin = 0; begin <= name.size();) {
    const auto part = name.substr(begin, name.find('/', begin) - begin);
    if (part.empty() || part == "." || part == ".." || is_disposable(part, begin == 0)) {
      return false;
    }
    begin += part.size() + 1;
  }
  return true;
}

Result<HomeFiles> read_home_files(const fs::path& data) {
  HomeFiles files;
  const auto top = entries_of(data);
  std::deque<fs::path> waiting(top.begin(), top.end());
  for (std::size_t seen = 0; !waiting.empty() && seen < home_files_max; ++seen) {
    const auto path = std::move(waiting.front());
    waiting.pop_front();
    const auto name = path.lexically_relative(data).string();
    std::error_code ignored;
    const auto* choice = find_choice(name);
    if (!is_home_file(name) || (choice != nullptr && choice->backup == HomeChoice::left_out)) {
      continue;
    }
    if (fs::is_directory(fs::symlink_status(path, ignored))) {
      std::ranges::move(entries_of(path), std::back_inserter(waiting));
    } else if (fs::is_regular_file(path, ignored) &&
               fs::file_size(path, ignored) <= home_file_bytes_max) {
      auto bytes = read_file(path, home_file_bytes_max);
      if (bytes) {
        files.emplace(name, std::move(bytes.value()));
      } else if (bytes.error().code != ErrorCode::not_found) {
        return bytes.error();
      }
    }
  }
  return files;
}

bool is_home_folder(const fs::path& data) {
  const auto role = role_of_folder(data);
  if (!role && role.error().code == ErrorCode::format_newer) {
    return false;
  }
  return is_there(data / "media_folders") || (role && role.value() == "home");
}

bool awaits_folders(const fs::path& data) {
  const auto folders = read_choice(data / "media_folders");
  return is_there(data / "first_run") && folders && folders.value().empty();
}

std::vector<std::string> damaged_files(const fs::path& data) {
  std::vector<std::string> names;
  const auto note = [&names](const char* name, bool is_damaged) {
    if (is_damaged) {
      names.emplace_back(name);
    }
  };
  const auto role = role_of_folder(data);
  note("role", role ? role.value() != "home" : shows_damage(role));
  const bool has_served = is_there(data / "media_folders");
  note("identity", (has_served || is_there(data / "identity")) &&
                       shows_damage(load_identity(data / "identity")));
  note("media_folders", is_choice_damaged(data / "media_folders"));
  const auto token = read_trimmed_file(data / "token", home_file_bytes_max);
  note("token", token ? token.value().empty() : is_there(data / "token") && shows_damage(token));
  if (const auto joined = data / cli::joined_file; is_there(joined)) {
    note(cli::joined_file, shows_damage(read_toml_file(joined, home_file_bytes_max)));
    if (shows_damage(check_cluster_files(data))) {  // Each vouches for the others.
      names.insert(names.end(), {"cluster.toml", "node_list", "node_list_followed"});
    }
  }
  return names;
}

std::vector<fs::path> entries_of(const fs::path& folder) {
  std::vector<fs::path> entries;
  std::error_code error;
  for (fs::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    entries.push_back(entry->path());
  }
  std::ranges::sort(entries);
  return entries;
}

std::string time_for_name(WallTime time) {
  auto text = time_text(time);
  std::erase(text, ':');
  return text;
}

}  // namespace hearth::backup
