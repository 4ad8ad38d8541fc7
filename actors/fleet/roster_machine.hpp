#pragma once

#include "actors/runtime/step.hpp"
#include "messages/fleet/roster_messages.hpp"
#include "messages/seal/edge_permit.hpp"

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

namespace hearth::fleet {

/// What a server knows outside its actors. Only a directory has more than the first two fields.
struct RosterFacts {
  WallTime now = {};
  ReportServer own = {};
  std::vector<seal::EdgePermit> accepted = {};  ///< Of the edges that are connected.
  std::set<NodeId> of_servers = {};             ///< The edges that belong to a `hearth serve`.
  std::map<NodeId, Bytes> signed_anew = {};     ///< By the operator. Empty: forget that edge.
  std::uint64_t term = 0;                       ///< See `ServerReported`.
};

struct RosterState {
  std::map<NodeId, KnownEdge> edges = {};
  std::map<NodeId, std::string> disk_problems = {};  ///< Of the servers that are connected.
  /// Of the listed servers that are connected, and the last one of each known edge.
  std::map<NodeId, ServerLoad> loads = {};
  Bytes permit = {};               ///< The last valid one that a directory has handed to this edge.
  edge::EdgeService service = {};  ///< Of that permit.
  /// What a directory last told of the super-peers that take homes. An older one says 0.
  std::optional<std::uint32_t> open_super_peers = {};
  std::uint64_t term = 0;  ///< The highest that a directory has told.
  friend bool operator==(const RosterState&, const RosterState&) = default;
};

/// RosterMachine is the actor "roster" of every server, and reports to each directory. At a
/// directory it remembers the edges beyond their sessions, and hands over the permits that the
/// operator has signed anew. It signs nothing itself, and no stranger gets into its state.
///
/// Give it the facts at least every second, because it has no timer. It shows each new state.
class RosterMachine {
 public:
  using External = RosterFacts;
  using Command = RosterState;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "roster";

  /// An edge reports more often, because the operator waits until it has fetched its permit.
  static constexpr Millis edge_period{900};
  static constexpr Millis server_period{5000};
  /// A changed load is reported this often at most, because a busy server's changes all the time.
  static constexpr Millis news_period{900};
  /// A connected edge is noted anew this seldom, so that the file is seldom written.
  static constexpr std::chrono::seconds note_period = std::chrono::hours(1);
  /// Long enough for an edge that is switched off for a month.
  static constexpr std::chrono::seconds memory = std::chrono::days(45);

  RosterMachine(const NodeId& self, seal::NodeList nodes, const KnownEdges& stored);

  [[nodiscard]] static Result<void> recover(const storage::LogReader& /*log*/) { return {}; }
  [[nodiscard]] Effects start(Instant now);
  [[nodiscard]] Effects step(const RosterFacts& facts, Instant now);
  [[nodiscard]] Effects step(const Delivered& request, Instant now);
  [[nodiscard]] Effects step(const Answered& answer, Instant now);
  [[nodiscard]] Effects step(const PeerUp& up, Instant now);
  [[nodiscard]] Effects step(const PeerDown& down, Instant now);
  [[nodiscard]] Effects step(const NodesListed& listed, Instant now);
  [[nodiscard]] static Effects step(const TimerFired& /*fired*/, Instant /*now*/) { return {}; }

 private:
  struct Directory {
    std::uint64_t session = 0;
    Instant report_at{};
    ServerLoad told = {};
    Instant news_at{};  ///< From then on, another load is reported at once.
  };

  [[nodiscard]] bool is_edge() const { return nodes_.find(self_) == nullptr; }
  void note_edges();
  [[nodiscard]] Effects report(Instant now);
  [[nodiscard]] Effects shown(Effects out);

  NodeId self_;
  seal::NodeList nodes_;
  RosterFacts facts_;
  RosterState state_;
  RosterState shown_;
  std::map<NodeId, Directory> directories_;
  std::uint64_t last_token_ = 0;
};

/// Whether a permit can be signed for it. A file or another directory may say anything.
[[nodiscard]] inline bool is_valid(const KnownEdge& known) {
  return edge::is_domain(known.service.domain) && known.service.port != 0;
}

/// The unit of `KnownEdge::noted_at`.
[[nodiscard]] std::uint64_t seconds_since_1970(WallTime time);

/// The edges of `state`, as they are stored and sent.
[[nodiscard]] KnownEdges edges_of(const RosterState& state);

}  // namespace hearth::fleet
