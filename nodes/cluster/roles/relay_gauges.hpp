#pragma once

#include "actors/relay/relay_ports.hpp"
#include "nodes/common/health/health_monitor.hpp"

#include <atomic>
#include <cstdint>
#include <functional>
#include <mutex>

namespace hearth::cli {

/// RelayGauges publishes how full a super-peer is, which is what its autoscaler follows.
class RelayGauges final : public HealthSource {
 public:
  /// The id of its questions to the relay machine.
  static constexpr std::uint64_t request_id = ~std::uint64_t{0};
  static constexpr Millis period{5000};  ///< Over which the bandwidth is measured.

  struct Ports {
    std::function<void(relay::DrainAsked)> ask;  ///< The answer goes to `take`.
    std::function<std::uint64_t()> bytes_sent;   ///< Since the start.
  };

  /// `bandwidth` is in bytes a second, and 0 if it is not known.
  RelayGauges(const relay::RelayLimits& limits, std::uint64_t bandwidth, Ports ports);

  /// Any thread.
  void take(const relay::DrainShown& shown);
  /// As counted about a second ago. Any thread.
  [[nodiscard]] std::size_t homes() const;
  [[nodiscard]] bool is_draining() const { return is_draining_; }

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& metrics) const override;
  void poll(Instant now) override;

 private:
  [[nodiscard]] double load() const;

  relay::RelayLimits limits_;
  std::uint64_t bandwidth_;
  Ports ports_;
  Instant polled_at_{};
  std::uint64_t bytes_sent_ = 0;
  std::atomic<bool> is_draining_ = false;
  mutable std::mutex mutex_;  ///< For the members below.
  relay::RelayCounts counts_;
  std::map<std::string, std::size_t> releases_;  ///< Also those that no home has any more.
  double bytes_per_second_ = 0;
};

}  // namespace hearth::cli
