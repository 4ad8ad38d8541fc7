#pragma once

#include "messages/base/ids.hpp"
#include "messages/directory/share_messages.hpp"
#include "messages/home/home_messages.hpp"
#include "messages/home/path_messages.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hearth::client {

struct HomeView {
  NodeId home;
  std::string name;
  bool online = false;
  home::ScanProgress scan;
  std::uint64_t account_sequence = 0;  ///< How many account events the home is known to have.
  AccountId owner = {};                ///< Zero if this client's account owns the home.
  std::string owner_name = {};         ///< From a directory. Empty for the account's own home.
  /// For another account's home, the shares that it has granted to this client's account.
  std::vector<directory::Share> shares = {};
};

struct HomesView {
  std::vector<HomeView> homes;
};

/// PathReason tells the user why a home's streams are local, direct or relayed.
enum class PathReason : std::uint8_t {
  local,
  same_network,
  ipv6,
  port_mapped,
  no_server,
  // The values below say why streams are relayed.
  turned_off,
  turned_off_here,
  cannot_listen,
  not_allowed,
  searching,
  no_router,
  router_refused,
  double_nat,
  no_address,
  unreachable,
  broke,
  too_slow,
};

/// PathView describes the network path to one home, for display to the user.
struct PathView {
  home::PathKind path = home::PathKind::local;
  PathReason reason = PathReason::local;
  std::chrono::microseconds round_trip{0};
  std::optional<std::uint64_t> bytes_per_s = {};  ///< The rate of recent streams, if any.
};

}  // namespace hearth::client
