#pragma once

#include "sim/run/browser_workload.hpp"
#include "sim/run/grant_workload.hpp"
#include "sim/run/share_workload.hpp"

namespace hearth::sim {

/// AccessWorkloads are the parts of a drill's workload that test who may have what. The town calls
/// `act` and `connect` of its members at the workload's rates. Films and visits run by themselves.
class AccessWorkloads final {
 public:
  AccessWorkloads(Town& town, const drill::Workload& workload, std::size_t managers);

  /// Call before the world ends.
  void stop();

  People people;
  ShareWorkload shares;
  GrantWorkload grants;
  BrowserWorkload browsers;

 private:
  /// A client that keeps a film of one folder running. The folder is zero for the whole home.
  struct Seat {
    SimNode* client = nullptr;
    SimNode* home = nullptr;
    ItemId folder = {};
  };
  [[nodiscard]] std::vector<Seat> seats();
  void watch_films(const Seat& seat, PlaybackId playing);
};

}  // namespace hearth::sim
