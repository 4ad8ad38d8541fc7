#pragma once

#include "actors/home/client_sessions.hpp"
#include "actors/home/home_ports.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace hearth::home {

/// DirectAccess tracks the connections that bypass super-peers: the home's addresses, the session
/// keys that its listener accepts, and the clients that may have direct streams. Call `review`
/// whenever a session may have ended, and every few seconds while `is_waiting`.
class DirectAccess {
 public:
  using Commands = std::vector<HomeCommand>;

  /// Super-peers enforce a suspension by refusing sessions. A client's direct streams therefore end
  /// when it has had no session for this long while the home is attached to a super-peer.
  static constexpr Millis session_lease{40'000};

  explicit DirectAccess(const ExchangeKey& home) : home_(home) {}

  void set(const SetDirectAddresses& input, Commands& out);
  [[nodiscard]] bool carries_sessions() const { return addresses_.carries_sessions; }
  /// Sets whether the listener accepts sessions from the LAN, and whether it broadcasts beacons.
  void take_sessions(bool takes, bool announces, Commands& out);
  /// Returns the home's direct addresses, and lets the client of `session` connect with its key.
  [[nodiscard]] AddressesShown show(const ClientSessions& sessions, std::uint64_t session,
                                    Commands& out);
  /// Records a direct stream of `client`, which is ended later if the client loses its session.
  void served(const NodeId& client) { absent_since_[client].reset(); }
  void review(const ClientSessions& sessions, bool is_attached, Instant now, Commands& out);
  /// Whether a client has lost its session, and the timeout that ends its direct streams runs.
  [[nodiscard]] bool is_waiting() const;

 private:
  void tell_door(Commands& out) const;

  ExchangeKey home_;
  SetDirectAddresses addresses_;
  bool takes_sessions_ = false;
  bool announces_ = false;
  std::map<std::uint64_t, DoorKey> keys_;  ///< The keys that the listener accepts, by session id.
  /// For each client that has had direct streams, when it lost its session, which starts the
  /// timeout of those streams. Empty while it has one, or while the home has no super-peer.
  std::map<NodeId, std::optional<Instant>> absent_since_;
};

}  // namespace hearth::home
