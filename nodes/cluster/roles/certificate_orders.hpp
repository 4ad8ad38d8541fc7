#pragma once

#include "actors/runtime/telemetry_event.hpp"
#include "nodes/common/support/monitoring/metrics.hpp"

#include <chrono>
#include <map>
#include <mutex>
#include <vector>

namespace hearth::cli {

/// CertificateOrders keeps what homes report to a directory about their orders. Any thread.
class CertificateOrders {
 public:
  void take(const TelemetryEvent& event, Metrics& metrics) {
    if (event.type != "certificate") {
      return;
    }
    const auto& outcome = std::get<std::string>(event.fields.at(0).second);
    const auto& authority = std::get<std::string>(event.fields.at(1).second);
    const auto* name = "hearth_home_certificates_total";
    metrics.describe(name, "Certificate orders that homes have reported.");
    metrics.count(name, {{"outcome", outcome}, {"authority", authority}});
    const std::lock_guard lock(mutex_);
    if (outcome == "first" || outcome == "renewed") {
      failed_at_.erase(authority);
    } else {
      failed_at_[authority] = std::chrono::steady_clock::now();
    }
  }

  /// They are only warnings, because the cause may be in one household.
  [[nodiscard]] std::vector<std::string> warnings() const {
    const std::lock_guard lock(mutex_);
    std::vector<std::string> all;
    for (const auto& [authority, time] : failed_at_) {
      if (std::chrono::steady_clock::now() - time < std::chrono::days(1)) {
        all.push_back("the newest certificate order of a home has failed (authority: " + authority +
                      "): check that the authority reaches port 443 of every edge, or name another "
                      "one in certificates.toml");
      }
    }
    return all;
  }

 private:
  mutable std::mutex mutex_;
  std::map<std::string, std::chrono::steady_clock::time_point> failed_at_;
};

}  // namespace hearth::cli
