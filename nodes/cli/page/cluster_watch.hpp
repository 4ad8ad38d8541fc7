#pragma once

#include "messages/base/result.hpp"
#include "nodes/cli/cluster_check.hpp"
#include "nodes/common/client/api_client.hpp"

#include <atomic>
#include <filesystem>
#include <mutex>
#include <vector>

namespace hearth::cli {

/// ClusterWatch gathers what the cluster's page shows. It asks the cluster nothing while no page is
/// open. Each `look` asks for the servers, and makes `run` renew the findings, which takes seconds.
class ClusterWatch {
 public:
  /// The folders of this machine's directories; at least one.
  explicit ClusterWatch(std::vector<std::filesystem::path> directories)
      : directories_(std::move(directories)) {}

  /// `servers`, with `findings` and `warnings` once there are some, or an `error`. Any thread.
  [[nodiscard]] Json look();
  [[noreturn]] void run();

 private:
  [[nodiscard]] Result<Json> check();

  const std::vector<std::filesystem::path> directories_;
  /// The directory that is asked until it fails. One that has just returned sees nobody yet.
  std::atomic<std::size_t> asked_ = 0;

  ClusterCheck probed_;  ///< These three belong to the thread of `run`.
  Instant probe_due_{};
  std::size_t problems_at_probe_ = 0;

  std::mutex mutex_;  ///< For the members below.
  bool is_wanted_ = false;
  Json checked_ = Json::object();
  Instant checked_at_{};
};

}  // namespace hearth::cli
