#include "nodes/launch/disk_reserve.hpp"

#include "nodes/common/support/files/unique_fd.hpp"

#include <algorithm>
#include <cstdint>
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/statvfs.h>
#include <tuple>
#include <unistd.h>

namespace hearth::cli {
namespace {

constexpr const char* disk_reserve_file = "reserve";

/// In bytes. All are 0 where the folder is missing.
struct DiskRoom {
  std::uint64_t free = 0;
  std::uint64_t reserved = 0;
  std::uint64_t wanted = 0;  ///< The size of a whole reserve.
};

DiskRoom disk_room_of(const std::filesystem::path& server) {
  constexpr std::uint64_t reserve_bytes_max = std::uint64_t{64} << 20U;
  struct statvfs disk {};
  if (::statvfs(server.c_str(), &disk) != 0) {
    return {};
  }
  std::error_code missing;
  const auto size = std::filesystem::file_size(server / disk_reserve_file, missing);
  const std::uint64_t block = disk.f_frsize;
  return {block * (::geteuid() == 0 ? disk.f_bfree : disk.f_bavail), missing ? 0 : size,
          std::min<std::uint64_t>(reserve_bytes_max, block * disk.f_blocks / 8)};
}

}  // namespace

void refill_disk_reserve(const std::filesystem::path& server) {
  const auto [free, reserved, wanted] = disk_room_of(server);
  if (reserved < wanted && free + reserved >= 2 * wanted) {
    const UniqueFd file(
        ::open((server / disk_reserve_file).c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
    // The server runs without a reserve too.
    std::ignore = ::posix_fallocate(file.get(), 0, static_cast<off_t>(wanted));
  }
}

void draw_on_disk_reserve(const std::filesystem::path& server) {
  const auto [free, reserved, wanted] = disk_room_of(server);
  if (reserved > 0 && free < wanted / 4) {
    const UniqueFd file(::open((server / disk_reserve_file).c_str(), O_WRONLY | O_CLOEXEC));
    if (file.get() >= 0 && ::ftruncate(file.get(), static_cast<off_t>(reserved / 2)) == 0) {
      ::fsync(file.get());  // A journalling file system reuses the blocks only after a commit.
    }
  }
}

std::optional<std::string> disk_problem(const std::filesystem::path& server) {
  const auto room = disk_room_of(server);
  if (room.free >= room.wanted) {
    return std::nullopt;
  }
  return fmt::format(
      "the disk of {} is almost full, with {} MiB free: make room, or the server will soon stop",
      server.string(), room.free >> 20U);
}

}  // namespace hearth::cli
