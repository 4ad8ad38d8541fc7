#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/process/health_monitor.hpp"

#include <filesystem>
#include <set>
#include <string>

namespace hearth::lan {

struct LanAddress {
  std::string interfaces;               ///< As the owner has chosen them.
  std::string address;                  ///< Empty unless a router has given it.
  std::uint16_t port = 0;               ///< Zero: the home is nowhere.
  std::set<std::string> networks = {};  ///< The first address of each subnet that it serves.
};

/// KnownAddress remembers the address that phones were given, and warns while the home is at
/// another one, or serves a network that it has not served before. Use it only on the loop's
/// thread, where the app's health is read too.
class KnownAddress final : public cli::HealthSource {
 public:
  explicit KnownAddress(std::filesystem::path file);

  [[nodiscard]] const LanAddress& known() const { return known_; }
  /// Call it about every second.
  void compare(const LanAddress& current);
  /// Ends a warning by making the current address and networks known. Errors: those of writing.
  [[nodiscard]] Result<void> accept();

  /// "cause: remedy", or empty.
  [[nodiscard]] const std::string& change() const { return change_; }
  [[nodiscard]] const std::string& new_network() const { return new_network_; }
  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& /*metrics*/) const override {}

 private:
  [[nodiscard]] std::string describe_new_network() const;
  [[nodiscard]] Result<void> save(LanAddress address);

  std::filesystem::path file_;
  LanAddress known_;
  LanAddress current_;
  std::string change_;
  std::string new_network_;
  Instant changed_at_{};
};

}  // namespace hearth::lan
