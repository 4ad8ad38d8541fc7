#pragma once

#include "messages/base/types.hpp"

#include <map>
#include <string>
#include <string_view>

namespace hearth::sim {

/// Scrapes holds the samples that a Prometheus would have taken from the simulated servers. Call
/// `begin` whenever `is_due`, and then `add` for each sample.
class Scrapes final {
 public:
  /// As docs/operating/monitoring.md configures both the scrapes and the rules.
  static constexpr Millis interval{15'000};

  [[nodiscard]] bool is_due(Millis now) const { return now >= last_time() + interval; }
  void begin() { ++count_; }
  /// `labels` is empty, or such as `,check="line"`.
  void add(std::string_view server, std::string_view metric, double value,
           std::string_view labels = {});

  [[nodiscard]] bool empty() const { return count_ == 0; }
  /// The drill's time of the last scrape.
  [[nodiscard]] Millis last_time() const { return interval * (count_ - 1); }
  /// The value of `input_series` in a file for `promtool test rules`.
  [[nodiscard]] std::string input_series() const;

 private:
  int count_ = 0;
  std::map<std::string, std::map<int, double>> series_;  ///< The samples, by their scrape.
};

}  // namespace hearth::sim
