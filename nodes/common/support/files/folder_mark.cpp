#include "nodes/common/support/files/folder_mark.hpp"

#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <cstdint>
#include <fcntl.h>
#include <fmt/format.h>
#include <sstream>
#include <sys/stat.h>
#include <system_error>
#include <utility>
#include <vector>

namespace hearth::backup {
namespace {

namespace fs = std::filesystem;

struct FolderMark {
  fs::path path;
  std::uint64_t since_ms = 0;
  std::uint64_t born_ns = 0;  ///< Zero: the file system does not know.
  std::uint64_t count = 0;
};

std::uint64_t birth_of(const fs::path& file) {
  struct statx status {};
  if (::statx(AT_FDCWD, file.c_str(), 0, STATX_BTIME, &status) != 0 ||
      (status.stx_mask & STATX_BTIME) == 0) {
    return 0;
  }
  return static_cast<std::uint64_t>(status.stx_btime.tv_sec) * 1'000'000'000 +
         status.stx_btime.tv_nsec;
}

std::vector<FolderMark> marks_in(const fs::path& data) {
  std::vector<FolderMark> marks;
  std::error_code error;
  for (fs::directory_iterator entry(data / "mark", error), end; !error && entry != end;
       entry.increment(error)) {
    FolderMark mark{entry->path()};
    std::istringstream name(mark.path.filename().string());
    if (char dot = 0; name >> mark.since_ms >> dot >> mark.born_ns >> dot >> mark.count) {
      marks.push_back(std::move(mark));
    }
  }
  std::ranges::sort(marks, {}, &FolderMark::path);
  return marks;
}

bool show_a_copy(const std::vector<FolderMark>& marks) {
  if (marks.size() != 1) {
    return !marks.empty();
  }
  const auto born = birth_of(marks.front().path);
  return born != 0 && marks.front().born_ns != 0 && born != marks.front().born_ns;
}

}  // namespace

bool is_new_copy(const fs::path& data) {
  return show_a_copy(marks_in(data));
}

bool is_copied_folder(const fs::path& data) {
  return is_there(data / "copied") || is_new_copy(data);
}

Result<void> forget_mark(const fs::path& data) {
  for (const auto& path : {data / "mark", data / "copied"}) {
    std::error_code failed;
    fs::remove_all(path, failed);
    if (failed) {
      return file_error(failed.value(), path, "cannot remove");
    }
  }
  return {};
}

WallTime folder_since(const fs::path& data) {
  const auto marks = marks_in(data);
  return WallTime(Millis(marks.empty() ? 0 : static_cast<std::int64_t>(marks.back().since_ms)));
}

void renew_mark(const fs::path& data) {
  const auto folder = data / "mark";
  auto marks = marks_in(data);
  std::error_code ignored;
  if (show_a_copy(marks)) {
    if (!write_file(data / "copied", std::string_view(), 0600)) {
      return;
    }
    fs::remove_all(folder, ignored);
    marks.clear();
  }
  if (marks.empty()) {
    const auto file = folder / "new";
    if (!make_folder(folder) || !write_file(file, std::string_view(), 0600)) {
      return;  // The next start tries again.
    }
    const auto now = static_cast<std::uint64_t>(wall_now().time_since_epoch().count());
    marks.push_back({file, now, birth_of(file)});
  }
  const auto& [path, since_ms, born_ns, count] = marks.front();
  fs::rename(path, folder / fmt::format("{}.{}.{}", since_ms, born_ns, count + 1), ignored);
}

}  // namespace hearth::backup
