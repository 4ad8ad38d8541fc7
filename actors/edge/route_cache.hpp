#pragma once

#include "messages/base/types.hpp"
#include "messages/edge/edge_messages.hpp"

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace hearth::edge {

struct Route {
  NodeId home = {};  ///< Zero if no directory has found a home for the DNS label.
  std::vector<NodeId> super_peers = {};
  Instant heard_at{};  ///< When a directory last answered a lookup, even if it found no home.
  Instant seen_at{};   ///< When a directory last said the home was online, or had just left.
  NodeId failed = {};  ///< The super-peer that last failed to connect the home.
  Instant failed_at{};
};

/// RouteCache remembers each home's super-peers, by the home's DNS label. A route is evicted only
/// when it is the oldest in a full cache, so playback continues while no directory answers. Host
/// names of no known home have a separate limit, so that made-up ones cannot evict real routes.
class RouteCache {
 public:
  static constexpr std::size_t routes_max = 200'000;
  static constexpr std::size_t unknown_max = 4096;

  [[nodiscard]] Route* find(const HomeLabel& label);
  /// Records a directory's answer. If it names no super-peers, the last known ones are kept,
  /// because a directory that has just started knows no homes yet.
  void heard(const HomeLabel& label, std::optional<HomeLocated> located, Instant now);

 private:
  using Ages = std::set<std::pair<Instant, HomeLabel>>;
  [[nodiscard]] Ages& ages_of(const Route& route) {
    return route.home.is_zero() ? unknown_ : known_;
  }

  std::map<HomeLabel, Route> routes_;
  Ages known_;
  Ages unknown_;
};

}  // namespace hearth::edge
