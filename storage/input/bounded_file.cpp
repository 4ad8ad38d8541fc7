#include "storage/input/bounded_file.hpp"

#include "messages/base/outside_text.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

namespace hearth::input {
namespace {

constexpr int writer_patience_ms = 2000;
constexpr std::size_t chunk_bytes = std::size_t{128} << 10U;

Error failed_call(const char* verb, const std::filesystem::path& path) {
  const int number = errno;
  return {file_error_code(number),
          fmt::format("cannot {} {}: {}", verb, path.string(), std::strerror(number))};
}

Error too_long(const std::filesystem::path& path, std::size_t bytes_max) {
  return {ErrorCode::value_invalid,
          fmt::format("{} is longer than {} bytes, the limit for such a file: check that it is "
                      "the right one",
                      path.string(), bytes_max)};
}

Result<Bytes> read_opened(int fd, const std::filesystem::path& path, std::size_t bytes_max) {
  struct stat status {};
  if (::fstat(fd, &status) != 0 || ::fcntl(fd, F_SETFL, 0) != 0) {
    return failed_call("read", path);
  }
  if (S_ISREG(status.st_mode) && static_cast<std::size_t>(status.st_size) > bytes_max) {
    return too_long(path, bytes_max);
  }
  // A FIFO reads as empty until a writer opens it, whereas poll waits for the writer.
  pollfd readable{fd, POLLIN, 0};
  const bool was_silent = S_ISFIFO(status.st_mode) && ::poll(&readable, 1, writer_patience_ms) == 0;
  Bytes bytes;
  for (ssize_t count = -1; count != 0;) {
    const auto filled = bytes.size();
    if (filled > bytes_max) {
      return too_long(path, bytes_max);
    }
    bytes.resize(std::min(filled + chunk_bytes, bytes_max + 1));
    count = ::read(fd, &bytes[filled], bytes.size() - filled);
    if (count < 0 && errno != EINTR) {
      return failed_call("read", path);
    }
    bytes.resize(filled + static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
  }
  if (was_silent && bytes.empty()) {
    return Error{
        ErrorCode::value_invalid,
        fmt::format("nothing was written to the pipe {}: start its writer first", path.string())};
  }
  return bytes;
}

}  // namespace

ErrorCode file_error_code(int error_number) {
  switch (error_number) {
    case ENOENT: return ErrorCode::not_found;
    case ENAMETOOLONG: return ErrorCode::value_invalid;
    case ENOSPC:
    case EDQUOT: return ErrorCode::disk_full;
    case EACCES:
    case EPERM:
    case EROFS:
    case ENOTDIR:
    case EISDIR: return ErrorCode::not_readable;
    default: return ErrorCode::disk_failed;
  }
}

Result<Bytes> read_bytes(const std::filesystem::path& path, std::size_t bytes_max) {
  // Without O_NONBLOCK, opening a FIFO that has no writer would never return.
  int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
  // A socket, or a pipe of another user as after `sudo -u`, cannot be opened by its path.
  if (fd < 0 && path == "/dev/stdin") {
    fd = ::fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0);
  }
  if (fd < 0) {
    return failed_call("open", path);
  }
  auto bytes = read_opened(fd, path, bytes_max);
  ::close(fd);
  return bytes;
}

Result<std::string> read_text(const std::filesystem::path& path, std::size_t bytes_max) {
  HEARTH_TRY_VALUE(bytes, read_bytes(path, bytes_max));
  return decode_text({reinterpret_cast<const char*>(bytes.data()), bytes.size()});
}

}  // namespace hearth::input
