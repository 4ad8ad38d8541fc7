#pragma once

#include "sim/run/people.hpp"

#include <map>
#include <string>
#include <vector>

namespace hearth::sim {

/// GeoDns stands for gdnsd with the files of `hearth dns generate`, and for the resolvers that
/// cache its answers. docs/operating/edge.md has the times. Where the topology says `Dns::plain`,
/// it answers with all edges instead, healthy or not.
class GeoDns final {
 public:
  using Edges = std::vector<const SimNode*>;

  /// `people` outlives it. The world has edges.
  explicit GeoDns(People& people);

  /// The healthy edges of `region`, or else those of the next region that has some, in a
  /// drawn order. Plain records are rotated by the number of the `user` instead.
  [[nodiscard]] Edges resolve(const std::string& region, std::uint64_t user);

 private:
  struct Watched {
    SimNode* edge = nullptr;
    bool is_up = true;
    int contrary_checks = 0;
  };
  struct Cached {
    Edges edges;
    Instant until;
  };

  void check();
  [[nodiscard]] bool is_healthy(SimNode& edge);
  [[nodiscard]] Edges answer(const std::string& region) const;

  People& people_;
  HostId host_;
  std::vector<Watched> watched_;
  std::map<std::string, Cached> cached_;  ///< By the region that asks.
};

}  // namespace hearth::sim
