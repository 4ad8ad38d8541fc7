#pragma once

#include "actors/home/client_sessions.hpp"
#include "actors/home/home_ports.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace hearth::home {

/// DirectAccess is the home machine's record of direct paths: the addresses, the sessions whose
/// keys the door accepts, and the clients that may have direct streams. Call `review` whenever a
/// session may have ended, and every few seconds while `is_waiting`. It is pure.
class DirectAccess {
 public:
  using Commands = std::vector<HomeCommand>;

  /// Super-peers enforce a suspension by refusing sessions. A client's streams therefore end when
  /// it has had no session for so long although the home is attached to a super-peer.
  static constexpr Millis session_lease{40'000};

  explicit DirectAccess(const ExchangeKey& home) : home_(home) {}

  void set(const SetDirectAddresses& input, Commands& out);
  [[nodiscard]] bool carries_sessions() const { return addresses_.carries_sessions; }
  /// Whether the door takes sessions from the home's subnets, and whether it says so there.
  void take_sessions(bool takes, bool announces, Commands& out);
  /// Answers `ShowAddresses`, and makes the door accept the key of that session.
  [[nodiscard]] AddressesShown show(const ClientSessions& sessions, std::uint64_t session,
                                    Commands& out);
  /// A direct stream of `client` begins.
  void served(const NodeId& client) { absent_since_[client].reset(); }
  void review(const ClientSessions& sessions, bool is_attached, Instant now, Commands& out);
  /// Whether the lease of some client is running out.
  [[nodiscard]] bool is_waiting() const;

 private:
  void tell_door(Commands& out) const;

  ExchangeKey home_;
  SetDirectAddresses addresses_;
  bool takes_sessions_ = false;
  bool announces_ = false;
  std::map<std::uint64_t, DoorKey> keys_;  ///< By session.
  /// By client that was served directly. Empty while it has a session or cannot have one.
  std::map<NodeId, std::optional<Instant>> absent_since_;
};

}  // namespace hearth::home
