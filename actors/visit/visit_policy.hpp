#pragma once

#include "actors/client/home_views.hpp"
#include "messages/base/result.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::visit {

inline constexpr std::size_t devices_max = 64;

/// One instant on two clocks that keep running while the computer sleeps. Only `wall` can be reset.
struct Moment {
  Millis since_boot = {};
  WallTime wall = {};
};

/// The properties that distinguish one LAN from another. An empty string means unknown.
struct Network {
  std::string subnet = {};  ///< "192.168.1.0/24". Empty while the interface has no address.
  std::string router_mac = {};
};

struct Device {
  std::string address = {};
  std::string mac = {};   ///< Empty until known. Another MAC at `address` loses `is_allowed`.
  std::string name = {};  ///< The name that the device reports.
  bool is_allowed = false;
};

enum class EndReason : std::uint8_t { command, expired, revoked, network_changed };

/// VisitPolicy decides which LAN devices a visit (a temporary media server) serves, and when it
/// ends. It persists nothing, and learns the time, network and homes from the `observe` calls.
///
/// A device is allowed by its IP address and, once known, its MAC address. The permission then does
/// not pass to the next holder of a DHCP lease, or to the same IP address in another LAN.
class VisitPolicy {
 public:
  /// Starts a temporary media server for `homes`. It ends after `length`, or when a share expires.
  VisitPolicy(Moment now, Millis length, Network network,
              const std::vector<client::HomeView>& homes);

  /// Call it about once a second. A gap of more than ten seconds counts as a system suspend.
  void observe_time(Moment now);
  void observe_network(const Network& network);
  void observe_homes(const Result<client::HomesView>& view);

  /// Whether to serve a request from `seen`. A device that is not yet allowed is refused, but may
  /// be listed in `devices` so that the user can `allow` it.
  [[nodiscard]] bool admit(const Device& seen);
  /// Allows a device, which need not have made a request yet. Error: `limit_reached`.
  [[nodiscard]] Result<void> allow(const std::string& address);
  void rename(const std::string& address, const std::string& name);
  /// The address of the listed device with this name, or with this part of a name.
  /// Errors: `not_found`; `value_invalid` if several match.
  [[nodiscard]] Result<std::string> address_of(std::string_view name) const;

  [[nodiscard]] std::optional<EndReason> ended() const { return ended_; }
  [[nodiscard]] WallTime ends_at() const { return deadline_.wall; }
  [[nodiscard]] const std::vector<Device>& devices() const { return devices_; }

 private:
  void end(EndReason reason) { ended_ = ended_.value_or(reason); }
  void drop_unbound_allowances();
  /// Finds or adds the entry for `address`. Returns null if the table is full of allowed devices.
  Device* entry_for(const std::string& address);

  Moment deadline_;
  Millis observed_at_;
  Network network_;
  bool is_connected_ = true;
  std::map<NodeId, std::vector<directory::Share>> homes_;
  std::vector<Device> devices_;
  std::optional<EndReason> ended_;
};

}  // namespace hearth::visit
