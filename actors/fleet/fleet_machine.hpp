#pragma once

#include "actors/runtime/step.hpp"
#include "messages/fleet/fleet_messages.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace hearth::fleet {

/// The keys of the join tokens that a directory accepts.
struct AcceptedTokens {
  std::vector<seal::SecretKey> keys;
};

enum class Outcome : std::uint8_t { added, removed, struck, permitted, refused, proofs_changed };

/// The members that have yet to prove their token under the root's list with `serial`.
struct OwedProofs {
  std::uint64_t serial = 0;
  std::set<NodeId> members = {};
  friend bool operator==(const OwedProofs&, const OwedProofs&) = default;
};

/// What a directory has done, for its link, its log and its metrics.
struct FleetNews {
  Outcome outcome = Outcome::refused;
  std::vector<NodeId> members = {};
  Bytes signed_list = {};  ///< The amendment that the link is to spread. Empty: no change.
  OwedProofs owed = {};    ///< Of `proofs_changed`: to be stored for the next start.
};

/// FleetMachine is the actor "fleet" of a directory that accepts join tokens. It amends the
/// delegated node list for super-peers that join and leave, strikes those that have vanished, and
/// signs the permits of edges.
///
/// A member that a root's new list has taken over must prove its token to every directory again.
///
/// It needs no quorum. Of two concurrent amendments one is lost; the super-peer
/// that it added finds itself refused and joins again.
class FleetMachine {
 public:
  using External = AcceptedTokens;
  using Command = FleetNews;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "fleet";

  /// A member repeats a failed proof after 8 s at most, so this leaves it two attempts.
  static constexpr Millis proof_timeout{25'000};
  /// Proofs may not reach a directory that is overloaded or hears no majority, so its deadline
  /// starts only when that ends. A thief could cause either, so it waits this long at most.
  static constexpr Millis proof_timeout_max{600'000};

  struct Config {
    seal::Identity self;
    std::vector<SigningKey> roots;
    std::function<Bytes()> signed_list;  ///< Returns the link's current list.
    AcceptedTokens tokens;
    /// A member is struck after this long without a session, while a majority of the directories
    /// has one. A directory that is cut off therefore strikes nobody.
    Millis strike_after{0};
    /// As last stored. Nothing: no member owes a proof for the list at the start.
    std::optional<OwedProofs> owed = {};
    std::function<bool()> is_overloaded = [] { return false; };
  };

  explicit FleetMachine(Config config);

  [[nodiscard]] static Result<void> recover(const storage::LogReader& /*log*/) { return {}; }
  [[nodiscard]] Effects start(Instant now);
  [[nodiscard]] Effects step(const Delivered& request, Instant now);
  [[nodiscard]] Effects step(const AcceptedTokens& tokens, Instant now);
  [[nodiscard]] Effects step(const NodesListed& listed, Instant now);
  [[nodiscard]] Effects step(const PeerUp& up, Instant now);
  [[nodiscard]] Effects step(const PeerDown& down, Instant now);
  [[nodiscard]] Effects step(const TimerFired& fired, Instant now);
  /// It asks nothing.
  [[nodiscard]] static Effects step(const Answered& /*answer*/, Instant /*now*/) { return {}; }

 private:
  struct Server {
    Role role = Role::none;
    std::uint64_t session = 0;
  };

  struct Duty {
    std::optional<Instant> since = {};  ///< The next tick sets both.
    Instant deadline{};
    int ticks_unlisted = 0;
  };

  [[nodiscard]] Effects with_owed(Effects out);
  void adopt(Bytes signed_list);
  void evict_unproven(Instant now, Effects& out);
  [[nodiscard]] Result<FleetChanged> decide(const ChangeFleet& change, const NodeId& client,
                                            Effects& out);
  [[nodiscard]] bool is_proven(const ChangeFleet& change, const NodeId& client) const;
  [[nodiscard]] Result<void> amend(const Result<seal::NodeList>& changed, FleetNews news,
                                   Effects& out);
  [[nodiscard]] bool hears_majority() const;

  Config config_;
  Bytes signed_list_;
  seal::NodeList list_;
  seal::NodeList root_list_;
  std::vector<NodeId> members_;
  std::map<NodeId, Server> servers_;        ///< Those with a session.
  std::map<NodeId, Instant> absent_since_;  ///< Of members.
  std::map<NodeId, Duty> unproven_;         ///< The members that owe a proof.
};

}  // namespace hearth::fleet
