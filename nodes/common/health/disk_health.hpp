#pragma once

#include "nodes/common/health/health_monitor.hpp"

#include <cstdint>
#include <filesystem>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>

namespace hearth::cli {

/// DiskRoom is what a file system has left. All numbers are 0 where the folder is missing, and
/// those of inodes also where the file system has no fixed number of them.
struct DiskRoom {
  struct Supply {
    std::uint64_t free = 0;
    std::uint64_t wanted = 0;  ///< With less, it is running out. At most an eighth of all.
  };
  Supply bytes;
  Supply inodes;
};

[[nodiscard]] DiskRoom disk_room_of(const std::filesystem::path& folder);

/// A cause and a remedy, if the disk of `data` is running out of bytes or inodes, or that of a
/// store which is a folder.
[[nodiscard]] std::optional<std::string> disk_problem(const std::filesystem::path& data,
                                                      const std::string& store_location = {});

/// DiskHealth is the health check `disk` of a server. It looks on a thread of its own, because a
/// network mount can hang.
class DiskHealth final : public HealthSource {
 public:
  DiskHealth(std::filesystem::path data, std::string store_location);

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& /*metrics*/) const override {}

 private:
  void watch(const std::stop_token& stop);

  std::filesystem::path data_;
  std::string store_location_;
  mutable std::mutex mutex_;
  std::optional<std::string> problem_;
  std::jthread thread_;
};

}  // namespace hearth::cli
