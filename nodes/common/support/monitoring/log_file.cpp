#include "nodes/common/support/monitoring/log_file.hpp"

#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <cerrno>
#include <cstdio>
#include <fcntl.h>
#include <map>
#include <mutex>
#include <sys/stat.h>

namespace hearth::logs {
namespace {

constexpr off_t log_file_bytes_max = 1 << 20;

struct LogFiles {
  std::mutex mutex;
  std::map<std::filesystem::path, std::weak_ptr<void>> users;
};

LogFiles& log_files() {
  static auto* const files = new LogFiles;  // A thread on a hung disk may outlive `main`.
  return *files;
}

/// It is opened for each line, so the host may move or delete the file at any time.
UniqueFd open_for_line(const std::filesystem::path& path) {
  return UniqueFd(
      ::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC | O_NONBLOCK, 0600));
}

}  // namespace

Result<std::shared_ptr<void>> open_log_file(const std::filesystem::path& path) {
  if (!open_for_line(path)) {
    return file_error(errno, path, "cannot write the log file");
  }
  const std::lock_guard lock(log_files().mutex);
  auto& known = log_files().users[path];
  auto user = known.lock();
  if (!user) {
    known = user = std::make_shared<char>();
  }
  return user;
}

void append_to_log_files(std::string_view line) {
  Bytes bytes(line.begin(), line.end());
  bytes.push_back('\n');
  const std::lock_guard lock(log_files().mutex);
  std::erase_if(log_files().users, [](const auto& each) { return each.second.expired(); });
  for (const auto& [path, user] : log_files().users) {
    struct stat status {};
    if (::stat(path.c_str(), &status) == 0 &&
        status.st_size + std::ssize(bytes) > log_file_bytes_max &&
        std::rename(path.c_str(), (path.native() + ".1").c_str()) != 0) {
      continue;
    }
    static_cast<void>(write_all_bytes(open_for_line(path).get(), bytes));
  }
}

}  // namespace hearth::logs
