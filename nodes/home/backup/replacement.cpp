#include "nodes/home/backup/replacement.hpp"

#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/backup/home_files.hpp"

#include <cerrno>
#include <cstdio>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sstream>
#include <system_error>

namespace hearth::backup {
namespace {

namespace fs = std::filesystem;

// Both hold the folders `new` and `old`, and the file `names` until those are in `old`.
constexpr const char* uncommitted_folder = "restoring.new";
constexpr const char* committed_folder = "restoring";

Result<void> set_aside(const fs::path& data, const fs::path& work) {
  const auto bytes = read_file(work / "names", 2 * home_file_bytes_max);
  if (!bytes) {
    return bytes.error().code == ErrorCode::not_found ? Result<void>() : bytes.error();
  }
  std::istringstream names(std::string(bytes.value().begin(), bytes.value().end()));
  for (std::string name; std::getline(names, name);) {
    std::error_code ignored;
    const bool exists = fs::exists(fs::symlink_status(data / name, ignored));
    HEARTH_TRY(exists ? move_durably(data / name, work / "old" / name) : Result<void>());
  }
  if (std::remove((work / "names").c_str()) != 0 || !sync_folder_names(work)) {
    return file_error(errno, work / "names", "cannot remove");
  }
  return {};
}

Result<void> move_contents(const fs::path& from, const fs::path& to) {
  for (const auto& entry : entries_of(from)) {
    const auto target = to / entry.filename();
    std::error_code ignored;
    const bool merges = fs::is_directory(entry, ignored) && fs::is_directory(target, ignored);
    HEARTH_TRY(merges ? move_contents(entry, target) : move_durably(entry, target));
  }
  return {};
}

}  // namespace

Result<void> move_durably(const fs::path& from, const fs::path& to) {
  HEARTH_TRY(make_folder(to.parent_path()));
  if (std::rename(from.c_str(), to.c_str()) != 0 || !sync_folder_names(to.parent_path()) ||
      !sync_folder_names(from.parent_path())) {
    return file_error(errno, from, "cannot move");
  }
  return {};
}

Result<fs::path> begin_replacement(const fs::path& data) {
  abandon_replacement(data);
  const auto folder = data / uncommitted_folder / "new";
  HEARTH_TRY(make_folder(folder));
  return folder;
}

void abandon_replacement(const fs::path& data) {
  std::error_code ignored;
  fs::remove_all(data / uncommitted_folder, ignored);
}

Result<fs::path> commit_replacement(const fs::path& data, const std::vector<std::string>& names) {
  const auto work = data / uncommitted_folder;
  HEARTH_TRY(write_file(work / "names", fmt::format("{}\n", fmt::join(names, "\n")), 0600));
  HEARTH_TRY(move_durably(work, data / committed_folder));
  return finish_replacement(data);
}

bool is_replacement_pending(const fs::path& data) {
  return is_there(data / committed_folder);
}

Result<fs::path> finish_replacement(const fs::path& data) {
  const auto work = data / committed_folder;
  HEARTH_TRY(set_aside(data, work));
  HEARTH_TRY(move_contents(work / "new", data));
  fs::path aside;
  if (is_there(work / "old")) {
    aside = data / ("replaced-" + time_for_name(wall_now()));
    while (is_there(aside)) {
      aside += "+";
    }
    HEARTH_TRY(move_durably(work / "old", aside));
  }
  std::error_code error;
  fs::remove(data / "cache/index", error);  // It was derived from the log that was replaced.
  fs::remove_all(work, error);
  return error ? file_error(error.value(), work, "cannot remove") : Result(aside);
}

}  // namespace hearth::backup
