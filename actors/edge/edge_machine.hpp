#pragma once

#include "actors/edge/edge_fitness.hpp"
#include "actors/edge/edge_ports.hpp"
#include "actors/edge/held_browsers.hpp"
#include "actors/edge/name_lookups.hpp"
#include "actors/edge/route_cache.hpp"
#include "actors/runtime/step.hpp"
#include "messages/envelope/header.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace hearth::edge {

/// The numbers of a region's servers in each state, as this edge sees them.
struct RegionStatus {
  std::size_t listed = 0;
  std::size_t reached = 0;
  std::size_t super_peers_open = 0;  ///< Super-peers that accepted the edge and are not draining.
  std::size_t super_peers_draining = 0;
  friend bool operator==(const RegionStatus&, const RegionStatus&) = default;
};

/// The health of an edge, the public proxy between browsers and homes. `directories` and
/// `super_peers` count the connected servers that have accepted its signed authorisation.
struct EdgeStatus {
  std::size_t directories = 0;
  std::size_t super_peers = 0;
  bool is_refused = false;  ///< A server refused our signed authorisation, and none accepts it.
  std::map<std::string, RegionStatus> regions = {};
  EdgeService service = {};  ///< The public domain and port, from a directory. Empty: unknown.
  Trouble trouble = Trouble::none;
  bool is_withdrawn = false;  ///< This proxy fails its DNS health check, as others do better.
  std::size_t servers_late = 0;

  /// Returns why the DNS health check, optionally for `region`, must fail, or "" if it may pass.
  [[nodiscard]] std::string_view objection(const std::optional<std::string>& region) const;
  friend bool operator==(const EdgeStatus&, const EdgeStatus&) = default;
};

/// Replaces the edge's signed authorisation, as when the old one's signer is leaving the node list.
struct NewPermit {
  Bytes permit;
};

/// Reports that this proxy is shutting down, so that super-peers tell homes to move browsers away.
struct EdgeLeaving {};

/// Whether the edge is near its limit on connections.
struct EdgeCrowded {
  bool is_crowded = false;
};

/// EdgeMachine, the actor "edge", decides through which super-peer a browser reaches its home, and
/// whether the edge is healthy. It stores nothing, and caches routes in memory. It relies on a
/// session with every directory and super-peer, in which it presents the edge's signed permit.
class EdgeMachine {
 public:
  using External = std::variant<RouteWanted, NewPermit, NameWanted, EdgeLeaving, EdgeCrowded,
                                SuperPeerTried, CallsCounted>;
  using Command = std::variant<EdgeCommand, EdgeStatus, NameFound>;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "edge";

  /// A route that is older than this is still used, but is refreshed in the background.
  static constexpr Millis route_fresh{10'000};
  /// The minimum time between an answer about a home's location and the next lookup of that home.
  static constexpr Millis lookup_pause{1000};
  /// How long a browser waits for a directory's answer or for a session with a super-peer.
  static constexpr Millis patience{4000};
  static constexpr std::size_t lookups_max = 128;
  static constexpr std::size_t waiting_max = 4096;

  struct Config {
    NodeId self;
    Bytes permit;
    seal::NodeList nodes;
  };

  explicit EdgeMachine(Config config) : config_(std::move(config)) {}

  [[nodiscard]] static Result<void> recover(const storage::LogReader& /*log*/) { return {}; }
  [[nodiscard]] Effects start(Instant now);
  [[nodiscard]] Effects step(const External& input, Instant now);
  [[nodiscard]] Effects step(const RouteWanted& wanted, Instant now);
  [[nodiscard]] Effects step(const Answered& answer, Instant now);
  [[nodiscard]] Effects step(const PeerUp& up, Instant now);
  [[nodiscard]] Effects step(const PeerDown& down, Instant now);
  [[nodiscard]] Effects step(const TimerFired& fired, Instant now);
  [[nodiscard]] Effects step(const NodesListed& listed, Instant now);
  [[nodiscard]] static Effects step(const Delivered& /*message*/, Instant /*now*/) { return {}; }

 private:
  struct Server {
    PeerInfo info;
    bool is_ready = false;  ///< The server has accepted this proxy's signed authorisation.
    bool is_refused = false;
    bool is_draining = false;
    std::uint64_t introduction = 0;     ///< The token of the pending status poll, or 0.
    Instant introduce_at{};             ///< When the last status poll was sent or answered.
    Instant timely_at{};                ///< When this server was last polled while not rated slow.
    std::uint64_t domain_question = 0;  ///< The token of the pending `DescribeEdge`, or 0.
    Instant ask_domain_at{};
    Instant failed_at{};  ///< When this directory last failed to answer or to find a home.
    std::vector<seal::Endpoint> data = {};
    std::string region = {};
  };
  struct Lookup {
    HomeLabel label;
    NodeId directory;
  };
  struct Waiting {
    RouteWanted wanted;
    Instant until;
  };

  void introduce(Instant now, Effects& out);
  void ask_for_domain(Instant now, Effects& out);
  /// Adopts the domain in a reply to `DescribeEdge`. Returns false if `answer` is another reply.
  [[nodiscard]] bool take_domain(const Answered& answer, Effects& out);
  void take_introduction(const Answered& answer, Instant now, Effects& out);
  void take_location(const Lookup& lookup, const Answered& answer, Instant now, Effects& out);
  void admit(const RouteWanted& wanted, Instant now, Effects& out);
  /// Routes, refuses or holds the browser's request. Returns false if the caller must queue it
  /// until a directory answers or a session with one of the home's super-peers starts.
  [[nodiscard]] bool serve(const RouteWanted& wanted, Instant now, Effects& out);
  void serve_waiting(const std::optional<HomeLabel>& only, Instant now, Effects& out);
  [[nodiscard]] const Server* best_super_peer(const Route& route, const RouteWanted& wanted,
                                              Instant now) const;
  void look_up(const HomeLabel& label, Instant now, Effects& out);
  void look_up(const NameWanted& wanted, Effects& out);
  void ask_location(const HomeLabel& label, const Server& directory, Effects& out);
  void run_trials(Instant now, Effects& out);
  void show_status(Effects& out);
  [[nodiscard]] std::vector<NodeId> listed_nodes() const;
  [[nodiscard]] Header header_to(const PeerInfo& server) const;

  Config config_;
  std::map<NodeId, Server> servers_;
  RouteCache routes_;
  std::map<std::uint64_t, Lookup> lookups_;  ///< Pending `LocateHome` requests, by token.
  NameLookups names_;
  std::vector<Waiting> waiting_;
  HeldBrowsers held_;
  EdgeFitness fitness_;
  Instant ticked_at_{};
  Instant routed_at_ = Instant::min();  ///< When a browser last got a route.
  std::uint64_t last_token_ = 0;
  EdgeStatus shown_;
  EdgeService agreed_;
  bool is_leaving_ = false;
  bool is_confirmed_ = false;  ///< The domain came from a directory in touch with a majority.
};

}  // namespace hearth::edge
