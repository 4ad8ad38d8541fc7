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

/// After a new root-signed node list (number `serial`), each super-peer that joined by token must
/// show again that it holds a valid token, or be removed. `members` have not yet done so.
struct OwedProofs {
  std::uint64_t serial = 0;
  std::set<NodeId> members = {};
  friend bool operator==(const OwedProofs&, const OwedProofs&) = default;
};

/// Reports a super-peer's join or removal, an edge proxy's request for authorisation, or a change
/// in who must show a join token again. The directory logs and counts it, and distributes any
/// amended node list.
struct FleetNews {
  Outcome outcome = Outcome::refused;
  std::vector<NodeId> members = {};
  Bytes signed_list = {};  ///< The amended node list to distribute. Empty: no change.
  /// For `proofs_changed`: who has yet to show a join token again. Store it for the next start.
  OwedProofs owed = {};
};

/// FleetMachine, a directory's actor "fleet", decides which super-peers are added to the delegated
/// node list by join token, removes those that leave or vanish, and signs the permits of edges.
/// After a new root-signed list, each member must prove its token to every directory again.
///
/// It stores nothing itself: it relies on the link for the list, and on the node for `OwedProofs`.
/// It needs no quorum. Of two concurrent amendments one is lost, and its super-peer is refused and
/// joins again.
class FleetMachine {
 public:
  using External = AcceptedTokens;
  using Command = FleetNews;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "fleet";

  /// After a new root-signed node list, a super-peer has this long to show that it still holds a
  /// valid join token (the secret that admitted it). It retries within 8 s, so it gets two tries.
  static constexpr Millis proof_timeout{25'000};
  /// The hard limit on waiting for a join token's proof. `proof_timeout` restarts while this
  /// directory is overloaded or cut off from the majority, which a token thief could bring about.
  static constexpr Millis proof_timeout_max{600'000};

  struct Config {
    seal::Identity self;
    std::vector<SigningKey> roots;
    std::function<Bytes()> signed_list;  ///< Returns the node list that the network layer uses.
    AcceptedTokens tokens;
    /// A super-peer that joined by token is removed after this long without a session. The count
    /// restarts whenever this directory is cut off from the majority of directories.
    Millis strike_after{0};
    /// Who still had to prove a join token when the directory last ran. Without a value, nobody.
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
  [[nodiscard]] static Effects step(const Answered& /*answer*/, Instant /*now*/) { return {}; }

 private:
  struct Server {
    Role role = Role::none;
    std::uint64_t session = 0;
  };

  struct Duty {
    std::optional<Instant> since = {};  ///< When the wait for the member's join token began.
    Instant deadline{};
    int ticks_unlisted = 0;
  };

  [[nodiscard]] Effects with_owed(Effects out);
  void adopt(Bytes signed_list);
  void evict_unproven(Instant now, Effects& out);
  [[nodiscard]] Result<FleetChanged> decide(const Envelope& request, const NodeId& client,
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
  std::map<NodeId, Server> servers_;
  std::map<NodeId, Instant> absent_since_;  ///< Since when each member has had no session.
  std::map<NodeId, Duty> unproven_;         ///< Members yet to prove their join token again.
};

}  // namespace hearth::fleet
