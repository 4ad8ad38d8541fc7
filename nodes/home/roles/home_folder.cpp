#include "nodes/home/roles/home_folder.hpp"

#include "actors/library/catalogue/catalogue_log.hpp"
#include "actors/library/entries/item_id.hpp"
#include "nodes/common/process/node_options.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/files/commit_thread.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "storage/rocks_event_log.hpp"

#include <algorithm>
#include <fstab.h>
#include <set>
#include <sstream>
#include <string>
#include <sys/stat.h>
#include <unistd.h>

namespace hearth::cli {

namespace fs = std::filesystem;

namespace {

std::vector<fs::path> read_folder_list(const fs::path& file) {
  constexpr std::size_t file_bytes_max = 1U << 20U;
  std::vector<fs::path> folders;
  if (const auto bytes = read_file(file, file_bytes_max)) {
    std::istringstream text(std::string(bytes.value().begin(), bytes.value().end()));
    for (std::string folder; std::getline(text, folder, '\0') && folder.starts_with('/');) {
      folders.emplace_back(folder);
    }
  }
  return folders;
}

Result<void> save_folder_list(const fs::path& file, const std::vector<fs::path>& folders) {
  std::string text;
  for (const auto& folder : folders) {
    text += folder.string() + '\0';
  }
  const auto old = read_choice(file);
  return is_there(file) && old && old.value() == text ? Result<void>() : save_choice(file, text);
}

/// Whether `place` is below a mount point of /etc/fstab that is only an empty folder now.
bool is_on_missing_disk(const fs::path& place) {
  std::error_code ignored;
  const auto path = (fs::weakly_canonical(place, ignored) / "").string();
  bool is_missing = false;
  while (const auto* entry = ::getfsent()) {
    const auto point = fs::canonical(entry->fs_file, ignored) / "";
    struct stat own {};
    struct stat above {};
    is_missing |= path.starts_with(point.native()) && ::stat(point.c_str(), &own) == 0 &&
                  ::stat((point / "..").c_str(), &above) == 0 && own.st_dev == above.st_dev &&
                  fs::is_empty(point, ignored);
  }
  ::endfsent();
  return is_missing;
}

}  // namespace

Result<void> check_data_disk(const fs::path& data, bool is_for_unit) {
  if (is_there(data / "role") || is_there(data / "identity") ||
      (!is_for_unit && !is_on_missing_disk(data))) {
    return {};
  }
  return Error{ErrorCode::not_found,
               "the data folder " + data.string() + " is missing: connect and mount its disk" +
                   (is_for_unit ? ", or run `hearth autostart off` to set up a new home" : "")};
}

Result<void> init_standalone_home(const fs::path& data) {
  HEARTH_TRY(init_node_folder(data, "home"));
  return is_cluster_member(data) || is_standalone_home(data)
             ? Result<void>()
             : write_file(data / "standalone", std::string_view(""), 0600);
}

bool is_standalone_home(const fs::path& data) {
  return is_there(data / "standalone") && !is_there(data / joined_file);
}

bool is_cluster_member(const fs::path& data) {
  // An invitation without `joined_file` is what an unfinished join leaves behind.
  return is_there(data / joined_file) ||
         (is_there(data / "node_list_followed") && !is_there(data / "invitation"));
}

void end_standalone(const fs::path& data) {
  std::error_code ignored;
  fs::remove(data / "standalone", ignored);
}

bool is_first_run(const fs::path& data) {
  return is_there(data / "first_run");
}

Result<void> prepare_first_run(const fs::path& data) {
  // Starting without the folders that an earlier version served would empty its library.
  const auto served = recover_served_folders(data);
  if (!served || !served.value().empty()) {
    return served ? save_served_folders(data, served.value()) : served.error();
  }
  const auto made = init_standalone_home(data);
  return made ? write_file(data / "first_run", std::string_view(""), 0600) : made;
}

Result<void> end_first_run(const fs::path& data) {
  return remove_file(data / "first_run");
}

Result<void> save_api_address(const std::filesystem::path& data, const std::string& url,
                              const std::string& token) {
  return write_file(data / "api",
                    json_object({{"gateway", json_text(url)}, {"token", json_text(token)}}), 0600);
}

Result<void> remove_file(const fs::path& file) {
  std::error_code failed;
  fs::remove(file, failed);
  return failed ? file_error(failed.value(), file, "cannot remove") : Result<void>();
}

std::vector<fs::path> served_folders(const fs::path& data) {
  return read_folder_list(data / "media_folders");
}

Result<std::vector<fs::path>> recover_served_folders(const fs::path& data) {
  // Opening another user's log would leave files in it that they cannot use.
  if (struct stat status{}; is_there(data / "media_folders") || !is_there(data / "identity") ||
                            ::stat((data / "log").c_str(), &status) != 0 ||
                            status.st_uid != ::geteuid()) {
    return served_folders(data);
  }
  const auto lock = DataFolder::open_existing(data, "home");
  HEARTH_TRY(lock);
  CommitThread commits;
  HEARTH_TRY_VALUE(log, storage::RocksEventLog::open(
                            {.folder = (data / "log").string(), .has_own_threads = true}, commits));
  home::CatalogueMachine catalogue({});
  HEARTH_TRY(home::CatalogueLog(0).recover(*log, catalogue));
  const auto& store = catalogue.store();
  std::set<std::string> folders;
  for (const auto slot : store.slots()) {
    folders.insert(store.text(store.at(slot).folder));
  }
  return std::vector<fs::path>(folders.begin(), folders.end());
}

Result<void> save_served_folders(const fs::path& data, const std::vector<fs::path>& media) {
  return save_folder_list(data / "media_folders", media);
}

std::vector<fs::path> added_folders(const fs::path& data) {
  auto added = read_folder_list(data / "added_folders");
  // A restore or an older release may have dropped one since.
  std::erase_if(added, [served = served_folders(data)](const fs::path& folder) {
    return std::ranges::count(served, folder) == 0;
  });
  return added;
}

Result<void> note_added_folders(const fs::path& data, const std::vector<fs::path>& media) {
  const auto served = served_folders(data);
  const auto earlier = added_folders(data);
  auto added = media;
  std::erase_if(added, [&](const fs::path& folder) {
    return std::ranges::count(served, folder) != 0 && std::ranges::count(earlier, folder) == 0;
  });
  return save_folder_list(data / "added_folders", added);
}

std::vector<fs::path> media_roots(const fs::path& data) {
  // What is left of a path that was cut short may be a folder above it.
  return read_choice(data / "media_roots") ? read_folder_list(data / "media_roots")
                                           : std::vector<fs::path>();
}

Result<void> save_media_roots(const fs::path& data, const std::vector<fs::path>& roots) {
  return save_folder_list(data / "media_roots", roots);
}

Result<fs::path> checked_media_folder(const fs::path& folder, const fs::path& data) {
  if (const auto absolute = absolute_path(folder)) {
    fs::path named = home::media_folder_named(absolute.value().string());
    const auto known = served_folders(data);
    std::error_code ignored;
    if (std::find(known.begin(), known.end(), named) != known.end() ||
        fs::is_directory(folder, ignored)) {
      return named;
    }
    if (const auto stored = recover_served_folders(data);
        stored && std::ranges::count(stored.value(), named) != 0) {
      return named;
    }
  }
  return Error{ErrorCode::not_found, "no such folder: " + folder.string()};
}

}  // namespace hearth::cli
