#include "nodes/cluster/roles/disk_reserve.hpp"

#include "nodes/common/health/disk_health.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <cstdint>
#include <fcntl.h>
#include <tuple>
#include <unistd.h>

namespace hearth::cli {
namespace {

constexpr const char* disk_reserve_file = "reserve";

/// In bytes, and 0 without a reserve.
std::uint64_t reserved_in(const std::filesystem::path& folder) {
  std::error_code missing;
  const auto size = std::filesystem::file_size(folder / disk_reserve_file, missing);
  return missing ? 0 : size;
}

}  // namespace

void refill_disk_reserve(const std::filesystem::path& folder, Reserve size) {
  const auto [free, wanted] = disk_room_of(folder).bytes;
  const auto reserved = reserved_in(folder);
  const auto bytes = wanted / static_cast<std::uint64_t>(size);
  if (reserved < bytes && free + reserved >= 2 * wanted) {
    const UniqueFd file(
        ::open((folder / disk_reserve_file).c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
    // The node runs without a reserve too.
    std::ignore = ::posix_fallocate(file.get(), 0, static_cast<off_t>(bytes));
  }
}

void draw_on_disk_reserve(const std::filesystem::path& folder) {
  const auto [free, wanted] = disk_room_of(folder).bytes;
  const auto reserved = reserved_in(folder);
  if (reserved > 0 && free < wanted / 4) {
    const UniqueFd file(::open((folder / disk_reserve_file).c_str(), O_WRONLY | O_CLOEXEC));
    if (file.get() >= 0 && ::ftruncate(file.get(), static_cast<off_t>(reserved / 2)) == 0) {
      ::fsync(file.get());  // A journalling file system reuses the blocks only after a commit.
    }
  }
}

}  // namespace hearth::cli
