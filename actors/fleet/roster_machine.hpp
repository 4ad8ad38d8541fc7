#pragma once

#include "actors/runtime/step.hpp"
#include "messages/fleet/roster_messages.hpp"
#include "messages/seal/edge_permit.hpp"

#include <chrono>
#include <map>
#include <set>
#include <string>
#include <variant>
#include <vector>

namespace hearth::fleet {

/// The input that a server supplies each second: the time and its own load report. Only a directory
/// sets the other fields, which concern edges (public proxies for browsers) and Raft.
struct RosterFacts {
  WallTime now = {};
  ReportServer own = {};
  std::vector<seal::EdgePermit> accepted = {};  ///< The connected proxies' signed authorisations.
  std::set<NodeId> of_servers = {};             ///< Edges that run inside a `hearth serve` process.
  /// Permits that the operator has renewed, by edge id. An empty permit means: forget that edge.
  std::map<NodeId, Bytes> signed_anew = {};
  /// A Raft term that this directory has reached. A starting server compares it with its own, to
  /// detect that its data is from before a recovery of the cluster.
  std::uint64_t term = 0;
};

struct RosterState {
  std::map<NodeId, KnownEdge> edges = {};
  std::map<NodeId, std::string> disk_problems = {};  ///< By server, if it reports a problem.
  /// The load of each connected directory and super-peer, and the last one of each known edge.
  std::map<NodeId, ServerLoad> loads = {};
  Bytes permit = {};               ///< The last valid signed authorisation sent to this proxy.
  edge::EdgeService service = {};  ///< The domain and port that this proxy is authorised to serve.
  std::uint64_t term = 0;          ///< The highest Raft term that a directory has reported.
  friend bool operator==(const RosterState&, const RosterState&) = default;
};

/// RosterMachine, every server's actor "roster", decides when to report the server's load to each
/// directory. At a directory it also tracks the edges (public proxies for browsers), connected or
/// not, and delivers their permits (signed authorisations) when the operator renews them. It signs
/// nothing, and stores a client's report only if the client is a known edge. It has no timer: the
/// node must supply `RosterFacts` every second, and store the edges that it emits.
class RosterMachine {
 public:
  using External = RosterFacts;
  using Command = RosterState;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "roster";

  /// How often an edge proxy reports its load to the directories. It is short because the reply
  /// delivers the proxy's renewed authorisation, and the operator waits for that.
  static constexpr Millis edge_period{900};
  static constexpr Millis server_period{5000};
  /// The minimum interval between reports of a changed load, which on a busy server always changes.
  static constexpr Millis news_period{900};
  /// How often a connected edge's last-seen time is updated. It is long, to keep disk writes rare.
  static constexpr std::chrono::seconds note_period = std::chrono::hours(1);
  /// How long an absent edge is remembered. It covers an edge that is switched off for a month.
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
    Instant news_at{};  ///< From this time on, a changed load is reported at once.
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

/// Whether an edge's record, from a file or another directory, has a usable domain and port.
[[nodiscard]] inline bool is_valid(const KnownEdge& known) {
  return edge::is_domain(known.service.domain) && known.service.port != 0;
}

/// Converts `time` to the unit of `KnownEdge::noted_at`.
[[nodiscard]] std::uint64_t seconds_since_1970(WallTime time);

[[nodiscard]] KnownEdges edges_of(const RosterState& state);

}  // namespace hearth::fleet
