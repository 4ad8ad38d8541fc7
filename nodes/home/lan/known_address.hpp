#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/health/health_monitor.hpp"
#include "nodes/home/dlna/approved_networks.hpp"

#include <filesystem>
#include <string>

namespace hearth::lan {

struct LanAddress {
  std::string interfaces;  ///< As the owner has chosen them.
  std::string address;     ///< Empty unless a router has given it.
  std::uint16_t port = 0;  ///< Zero: the home is nowhere.
};

/// KnownAddress remembers the address that phones were given, and warns while the home is at
/// another one, or in a network that is not approved. Use it only on the loop's
/// thread, where the app's health is read too.
class KnownAddress final : public cli::HealthSource {
 public:
  KnownAddress(std::filesystem::path file, const dlna::ApprovedNetworks& networks);

  [[nodiscard]] const LanAddress& known() const { return known_; }
  /// Call it about every second.
  void compare(const LanAddress& current);
  /// Ends the warning about the address by making the current one known. Errors: those of writing.
  [[nodiscard]] Result<void> accept();

  /// "cause: remedy", or empty.
  [[nodiscard]] const std::string& change() const { return change_; }
  [[nodiscard]] std::string new_network() const;
  [[nodiscard]] HealthChecks checks() const override;
  void publish(Metrics& /*metrics*/) const override {}

 private:
  [[nodiscard]] Result<void> save(LanAddress address);

  std::filesystem::path file_;
  const dlna::ApprovedNetworks& networks_;
  LanAddress known_;
  LanAddress current_;
  std::string change_;
  Instant changed_at_{};
};

}  // namespace hearth::lan
