#include "nodes/home/backup/disk_guard.hpp"

#include <algorithm>
#include <cstdint>
#include <fcntl.h>
#include <sys/statvfs.h>
#include <utility>

namespace hearth::backup {
namespace {

UniqueFd open_for_space(const std::filesystem::path& folder) {
  return UniqueFd(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
}

/// A disk that was full needs twice the reserve. That is still less than the thumbnail cache
/// leaves.
bool lacks_room(const UniqueFd& folder, bool was_full) {
  constexpr std::uint64_t reserve_bytes_max = std::uint64_t{16} << 20U;
  constexpr std::uint64_t reserve_files = 16;
  struct statvfs disk {};
  if (::fstatvfs(folder.get(), &disk) != 0) {
    return false;
  }
  const std::uint64_t factor = was_full ? 2 : 1;
  const std::uint64_t block = disk.f_frsize;
  const auto free = block * (::geteuid() == 0 ? disk.f_bfree : disk.f_bavail);
  const auto reserve = std::min<std::uint64_t>(reserve_bytes_max, block * disk.f_blocks / 16);
  return free < factor * reserve || (disk.f_files > 0 && disk.f_favail < factor * reserve_files);
}

}  // namespace

bool is_disk_full(const std::filesystem::path& folder) {
  return lacks_room(open_for_space(folder), false);
}

DiskGuard::DiskGuard(const std::filesystem::path& log, bool is_log_read_only, Ports ports)
    : folder_(open_for_space(log)),
      is_log_read_only_(is_log_read_only),
      ports_(std::move(ports)),
      is_full_(is_log_read_only || lacks_room(folder_, false)) {
  if (is_full_) {
    ports_.set_full(true);
  }
}

HealthChecks DiskGuard::checks() const {
  HealthCheck check{"disk"};
  if (is_full_) {
    check.problems.emplace_back(disk_full_problem);
  }
  return {check};
}

void DiskGuard::poll(Instant /*now*/) {
  const bool is_full = lacks_room(folder_, is_full_);
  if (is_full == is_full_) {
    return;
  }
  if (is_log_read_only_) {
    ports_.has_room();
  } else {
    is_full_ = is_full;
    ports_.set_full(is_full);
  }
}

}  // namespace hearth::backup
