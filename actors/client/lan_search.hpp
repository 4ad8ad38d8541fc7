#pragma once

#include "actors/client/home_session.hpp"
#include "messages/base/address_range.hpp"
#include "messages/home/path_beacon.hpp"
#include "storage/event_log.hpp"

#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace hearth::client {

/// LanSearch dials homes on the client's LAN while they have no session. It dials when it hears a
/// home's beacon and, since a firewall may drop beacons, at the home's last known address while a
/// request waits. It dials nothing before `set_subnets` has named a network. It is pure, and part
/// of the client machine.
class LanSearch {
 public:
  /// How long the relay gets to establish a session before a remembered address is dialled.
  static constexpr Millis guess_after{1000};
  static constexpr Millis dial_pause{2000};

  /// Remembered addresses are stored as rows of the log stream `stream`.
  explicit LanSearch(storage::StreamId stream) : stream_(stream) {}

  /// Loads the homes' remembered LAN addresses from `log` at startup. Errors: `log_corrupt`.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  void set_subnets(std::vector<AddressRange> subnets) { subnets_ = std::move(subnets); }
  /// If `beacon` is from the home of `session` and names an address in our subnets, notes that
  /// address, and dials it unless the session is up or was dialled within `dial_pause`.
  void heard(HomeSession& session, const home::Beacon& beacon, Instant now, ClientEffects& effects);
  /// Stores the home's first address in our subnets, if the home supports sessions over the LAN.
  void listed(const HomeSession& session, const home::AddressesShown& shown,
              ClientEffects& effects);
  void forget(const NodeId& home, ClientEffects& effects);

  /// Dials the home's known LAN address once `is_awaited` (a user's request waits for the session
  /// to come up) has held for `guess_after`. Call it per home after each input and at `wake_at`.
  void advance(HomeSession& session, bool is_awaited, Instant now, ClientEffects& effects);
  [[nodiscard]] Instant wake_at() const;

 private:
  struct Place {
    home::DirectAddress address;
    std::optional<home::DirectAddress> stored = {};
    Instant next_dial{};
    std::optional<Instant> guess_at = {};
  };

  static void dial(HomeSession& session, Place& place, Instant now, ClientEffects& effects);

  storage::StreamId stream_;
  std::vector<AddressRange> subnets_;
  std::map<NodeId, Place> places_;
};

}  // namespace hearth::client
