#pragma once

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "nodes/common/support/monitoring/metrics.hpp"
#include "nodes/drills/stress/report.hpp"

#include <stop_token>
#include <string>
#include <thread>
#include <vector>

namespace hearth::stress {

/// The URL of the metrics at `typed`, which may lack the scheme and the path.
/// Errors: `value_invalid`.
[[nodiscard]] Result<std::string> metrics_url(const std::string& typed);

/// ServerWatch scrapes the servers and this process on a thread of its own, so that a silent server
/// holds nothing up. Call `read_baseline`, `start` and `finish` in this order.
class ServerWatch {
 public:
  explicit ServerWatch(const std::vector<std::string>& urls);

  /// Blocks. Errors: `unreachable` if a URL does not answer with metrics.
  [[nodiscard]] Result<void> read_baseline();
  void start(Millis period);
  /// Stops the thread, and moves what was read into `report`.
  void finish(Report& report);

 private:
  void run(const std::stop_token& stop, Millis period);

  std::vector<WatchedProcess> servers_;
  WatchedProcess generator_;
  Metrics own_metrics_;
  std::jthread thread_;
};

}  // namespace hearth::stress
