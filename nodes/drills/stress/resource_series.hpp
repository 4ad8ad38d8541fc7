#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::stress {

/// What one scrape says about a process.
struct Reading {
  double memory_bytes = 0;
  double descriptors = 0;
  double cpu_seconds = 0;
  double started_at = 0;  ///< Unix seconds.
  std::string role = {};
  std::string region = {};
};

/// Reads Prometheus' text format. Returns nothing if a `process_*` metric is missing or invalid.
[[nodiscard]] std::optional<Reading> parse_reading(std::string_view metrics);

struct Trend {
  std::optional<double> before;  ///< Before any home had started.
  double first = 0;
  double last = 0;
  double max = 0;
  /// The Theil-Sen slope, which a few spikes do not move. It leaves out the first fifth of the
  /// samples as warm-up, and needs three.
  std::optional<double> per_hour;
};

/// ResourceSeries keeps the readings of one process under load. A restart begins a new series.
/// When it holds `samples_max` readings it drops every other one, so any run fits.
class ResourceSeries {
 public:
  static constexpr std::size_t samples_max = 512;
  struct Sample {
    double seconds = 0;  ///< Since the load began.
    Reading reading;
  };

  void set_before(const Reading& reading);
  /// `seconds` must grow from call to call.
  void add(double seconds, const Reading& reading);

  [[nodiscard]] const std::vector<Sample>& samples() const { return samples_; }
  [[nodiscard]] const Reading& latest() const { return latest_.reading; }
  [[nodiscard]] std::uint64_t restarts() const { return restarts_; }

  // These return nothing while there are too few samples.
  [[nodiscard]] std::optional<Trend> memory() const;
  [[nodiscard]] std::optional<Trend> descriptors() const;
  /// The mean since the first sample. 1 is a core that is always busy.
  [[nodiscard]] std::optional<double> cpu_cores() const;

 private:
  [[nodiscard]] std::optional<Trend> trend_of(double Reading::*field) const;

  std::optional<Reading> before_;
  std::vector<Sample> samples_;
  Sample latest_;
  Reading peak_;
  std::uint64_t added_ = 0;
  std::uint64_t stride_ = 1;  ///< One of this many readings is kept.
  std::uint64_t restarts_ = 0;
};

}  // namespace hearth::stress
