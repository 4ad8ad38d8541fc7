#include "nodes/common/link/nearest_region.hpp"

#include "actors/runtime/placement.hpp"
#include "nodes/common/link/connector.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/support/network/resolver.hpp"

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <set>
#include <utility>
#include <vector>

namespace hearth {

namespace {

using Clock = std::chrono::steady_clock;

struct Place {
  std::string region;
  SocketAddress address;
};

/// Places whose names are being looked up: the last answers may come when nobody waits any more.
struct Found {
  std::mutex mutex;
  std::condition_variable_any came;
  std::vector<Place> places;
  std::size_t answers = 0;
};

std::set<std::string> regions_of(const seal::NodeList& nodes) {
  std::set<std::string> regions;
  for (const auto& node : nodes.nodes) {
    regions.insert(node.region);
  }
  return regions;
}

std::vector<const seal::ListedNode*> one_of_each(const seal::NodeList& nodes, const NodeId& self,
                                                 std::size_t regions) {
  std::vector<const seal::ListedNode*> chosen;
  for (const auto role : {Role::directory, Role::super_peer}) {
    for (const auto& id : choose_nodes(nodes, role, {}, self, regions)) {
      chosen.push_back(nodes.find(id));
    }
  }
  return chosen;
}

std::vector<Place> look_up_all(const std::vector<const seal::ListedNode*>& nodes,
                               Clock::time_point deadline, const std::stop_token& stop) {
  const auto found = std::make_shared<Found>();
  Resolver resolver;
  std::size_t asked = 0;
  for (const auto* node : nodes) {
    const auto keep = [found, region = node->region](const auto& addresses) {
      const std::lock_guard lock(found->mutex);
      ++found->answers;
      for (const auto& address : addresses) {
        found->places.push_back({region, address});
      }
      found->came.notify_one();
    };
    for (const auto& endpoint : node->control) {
      resolver.resolve(endpoint, keep);
      ++asked;
    }
  }
  std::unique_lock lock(found->mutex);
  // A name that takes long must leave the others time to connect.
  found->came.wait_for(lock, stop, (deadline - Clock::now()) / 2,
                       [&] { return found->answers == asked; });
  found->came.wait_until(lock, stop, deadline,
                         [&] { return found->answers == asked || !found->places.empty(); });
  return found->places;
}

}  // namespace

std::string nearest_region(const seal::NodeList& nodes, const NodeId& self, Millis patience,
                           const std::stop_token& stop) {
  const auto regions = regions_of(nodes);
  if (regions.size() == 1) {
    return *regions.begin();
  }
  const auto deadline = Clock::now() + patience;
  const auto places = look_up_all(one_of_each(nodes, self, regions.size()), deadline, stop);
  Found reached;
  Connector connector;
  // Each address is a job of its own: a staggered start would count as distance.
  for (const auto& place : places) {
    connector.connect({numeric_endpoint(place.address)}, [&reached, &place](UniqueFd socket) {
      const std::lock_guard lock(reached.mutex);
      ++reached.answers;
      if (socket) {
        reached.places.push_back(place);
      }
      reached.came.notify_one();
    });
  }
  std::unique_lock lock(reached.mutex);
  reached.came.wait_until(lock, stop, deadline, [&] {
    return !reached.places.empty() || reached.answers == places.size();
  });
  return reached.places.empty() ? std::string() : reached.places.front().region;
}

}  // namespace hearth
