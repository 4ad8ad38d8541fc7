#pragma once

#include "actors/runtime/step.hpp"
#include "messages/edge/home_name.hpp"

#include <cstdint>
#include <variant>

namespace hearth::edge {

/// EdgeFinder, the actor "edges" of a home or gateway, asks each newly connected directory for the
/// edges' address, so that the node can reach the servers when only port 443 is open. It stores
/// nothing, and relies on other actors to connect to directories.
class EdgeFinder {
 public:
  using External = std::monostate;
  using Command = EdgeService;
  using Effects = hearth::Effects<Command>;
  static constexpr const char* name = "edges";

  /// Retries of the request for the edge proxies' address back off from this up to `pause_max`.
  static constexpr Millis pause_first{2000};
  static constexpr Millis pause_max{3'600'000};

  explicit EdgeFinder(const NodeId& self) : self_(self) {}

  [[nodiscard]] static Result<void> recover(const storage::LogReader& /*log*/) { return {}; }
  [[nodiscard]] static Effects start(Instant /*now*/) { return {}; }
  [[nodiscard]] Effects step(const PeerUp& up, Instant now);
  [[nodiscard]] Effects step(const PeerDown& down, Instant now);
  [[nodiscard]] Effects step(const Answered& answer, Instant now);
  [[nodiscard]] Effects step(const TimerFired& fired, Instant now);
  [[nodiscard]] static Effects step(const External& /*input*/, Instant /*now*/) { return {}; }
  [[nodiscard]] static Effects step(const Delivered& /*message*/, Instant /*now*/) { return {}; }
  [[nodiscard]] static Effects step(const NodesListed& /*listed*/, Instant /*now*/) { return {}; }

 private:
  [[nodiscard]] Effects ask();

  NodeId self_;
  NodeId directory_;             ///< The directory that connected last. Zero if it is gone.
  std::uint32_t questions_ = 0;  ///< Counts requests. Used as token and as timer id.
  Millis pause_ = pause_first;
};

}  // namespace hearth::edge
