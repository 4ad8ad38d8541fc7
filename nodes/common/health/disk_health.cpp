#include "nodes/common/health/disk_health.hpp"

#include "actors/health/server_checks.hpp"

#include <algorithm>
#include <condition_variable>
#include <fmt/format.h>
#include <sys/statvfs.h>
#include <unistd.h>
#include <utility>

namespace hearth::cli {
namespace {

constexpr std::uint64_t wanted_bytes_max = std::uint64_t{64} << 20U;
/// A busy server's events take this many in three weeks.
constexpr std::uint64_t wanted_inodes_max = 50'000;
constexpr Millis disk_look_period{5000};

std::optional<std::string> shortage_at(const std::filesystem::path& folder) {
  const auto [bytes, inodes] = disk_room_of(folder);
  if (bytes.free < bytes.wanted) {
    return health::full_disk_problem(folder.string(), bytes.free);
  }
  if (inodes.free < inodes.wanted) {
    return fmt::format(
        "the disk of {} is running out of inodes, with fewer than {} free: delete small files, or "
        "lower `events.retention` if the store is there",
        folder.string(), inodes.wanted);
  }
  return std::nullopt;
}

}  // namespace

DiskRoom disk_room_of(const std::filesystem::path& folder) {
  struct statvfs disk {};
  if (::statvfs(folder.c_str(), &disk) != 0) {
    return {};
  }
  const std::uint64_t block = disk.f_frsize;
  return {.bytes = {block * (::geteuid() == 0 ? disk.f_bfree : disk.f_bavail),
                    std::min<std::uint64_t>(wanted_bytes_max, block * disk.f_blocks / 8)},
          .inodes = {disk.f_favail, std::min<std::uint64_t>(wanted_inodes_max, disk.f_files / 8)}};
}

std::optional<std::string> disk_problem(const std::filesystem::path& data,
                                        const std::string& store_location) {
  const auto problem = shortage_at(data);
  return problem || !store_location.starts_with('/') ? problem : shortage_at(store_location);
}

DiskHealth::DiskHealth(std::filesystem::path data, std::string store_location)
    : data_(std::move(data)),
      store_location_(std::move(store_location)),
      thread_([this](const std::stop_token& stop) { watch(stop); }) {}

void DiskHealth::watch(const std::stop_token& stop) {
  std::condition_variable_any stopped;
  while (!stop.stop_requested()) {
    auto problem = disk_problem(data_, store_location_);
    std::unique_lock lock(mutex_);
    problem_ = std::move(problem);
    stopped.wait_for(lock, stop, disk_look_period, [] { return false; });
  }
}

HealthChecks DiskHealth::checks() const {
  const std::lock_guard lock(mutex_);
  HealthCheck check{"disk"};
  if (problem_) {
    check.problems.push_back(*problem_);
  }
  return {std::move(check)};
}

}  // namespace hearth::cli
