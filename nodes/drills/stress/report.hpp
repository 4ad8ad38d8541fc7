#pragma once
// What a run has measured. docs/dev/formats/command_output.md describes every field.

#include "messages/base/error.hpp"
#include "messages/base/types.hpp"
#include "nodes/drills/stress/latency.hpp"
#include "nodes/drills/stress/resource_series.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace hearth::stress {

/// The latencies of the attempts that succeeded, and the errors of the others.
struct Operation {
  LatencyHistogram latency;
  std::map<ErrorCode, std::uint64_t> errors;

  [[nodiscard]] std::uint64_t error_count() const;
};

/// Once a run is over, `started` is the sum of the next four.
struct StreamCounts {
  std::uint64_t started = 0;
  std::uint64_t played = 0;  ///< To the end, with every byte as in the file.
  std::uint64_t broken = 0;
  std::uint64_t corrupt = 0;
  std::uint64_t unfinished = 0;  ///< Still under way when the run gave up waiting.
  std::uint64_t retries = 0;     ///< New connections after a break, which the player did not see.
  std::uint64_t bytes = 0;
};

struct Tally {
  Operation enrol;
  Operation attach;
  Operation session;
  Operation browse;
  Operation search;
  Operation stream;
  StreamCounts streams;
  std::uint64_t homes_attached = 0;
  std::uint64_t detachments = 0;    ///< Times that a running home lost its last super-peer.
  std::uint64_t enrol_retries = 0;  ///< Requests that were repeated after a transient error.
  Millis lag_max{0};                ///< The longest that the generator's own work was late.

  [[nodiscard]] std::uint64_t error_count() const;
};

struct WatchedProcess {
  std::string url;  ///< Empty for the load generator itself.
  ResourceSeries series = {};
  std::uint64_t failed_scrapes = 0;
};

struct Report {
  std::uint32_t homes = 0;
  std::uint32_t clients = 0;
  double setup_seconds = 0;
  double seconds = 0;  ///< Under full load.
  bool interrupted = false;
  Tally tally;
  std::vector<WatchedProcess> servers;
  WatchedProcess generator;
};

/// A sentence that says so if the generator was short of processor time, and otherwise empty.
[[nodiscard]] std::string shortage_text(const Tally& tally);
[[nodiscard]] std::string to_json(const Report& report);
[[nodiscard]] std::string to_table(const Report& report);

}  // namespace hearth::stress
