#pragma once

#include "nodes/common/health/health_monitor.hpp"

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <utility>

namespace hearth::cli {

/// How many connections Linux tracks for a stateful firewall or NAT before it drops new ones, or
/// SIZE_MAX without that module. `root` stands for "/".
[[nodiscard]] std::size_t conntrack_limit(const std::filesystem::path& root = "/");

/// A cause and a remedy, if that limit is low, and allows fewer homes than the memory does.
[[nodiscard]] std::optional<std::string> conntrack_advice(const std::filesystem::path& root = "/");

/// ConnectionTracking is the health check `conntrack` of a server. It fails when the table is a
/// third full, because a region's loss adds half as much again and the sessions get only half of
/// it. It also fails if the table cannot hold the sessions that the operator has asked for.
class ConnectionTracking final : public HealthSource {
 public:
  explicit ConnectionTracking(std::size_t sessions, std::filesystem::path root = "/")
      : sessions_(sessions), root_(std::move(root)) {}

  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& /*metrics*/) const override {}

 private:
  std::size_t sessions_;
  std::filesystem::path root_;
};

}  // namespace hearth::cli
