#include "sim/run/geo_dns.hpp"

#include "sim/world/sim_edge.hpp"

#include <range/v3/algorithm/rotate.hpp>

#include <algorithm>

namespace hearth::sim {

namespace {

constexpr Millis check_every{2000};
constexpr Millis answer_life{5000};
constexpr int checks_to_drop = 2;
constexpr int checks_to_restore = 3;

}  // namespace

GeoDns::GeoDns(People& people)
    : people_(people),
      host_(people.world().network().add_host("gdnsd", people.world().topology().regions.back(),
                                              false)) {
  for (const auto& node : people.world().nodes()) {
    if (node->spec().role == drill::Role::edge) {
      watched_.push_back({node.get()});
    }
  }
  people.later(Millis(people.random().below(check_every.count())), [this] { check(); });
}

bool GeoDns::is_healthy(SimNode& edge) {
  if (!edge.up() || people_.world().network().routes().way(edge.host(), host_).blocked) {
    return false;
  }
  return edge.edge()->facts.status.objection(edge.spec().region).empty();
}

void GeoDns::check() {
  for (auto& each : watched_) {
    each.contrary_checks = is_healthy(*each.edge) == each.is_up ? 0 : each.contrary_checks + 1;
    if (each.contrary_checks == (each.is_up ? checks_to_drop : checks_to_restore)) {
      each = {each.edge, !each.is_up};
    }
    if (each.is_up || people_.world().topology().dns == drill::Dns::plain) {
      people_.scene().out_of_dns.erase(each.edge);
    } else {
      people_.scene().out_of_dns.insert(each.edge);
    }
  }
  people_.later(check_every, [this] { check(); });
}

/// If no region is healthy, the answer is the nearest.
GeoDns::Edges GeoDns::answer(const std::string& region) const {
  Edges edges;
  if (people_.world().topology().dns == drill::Dns::plain) {
    for (const auto& each : watched_) {
      edges.push_back(each.edge);
    }
    return edges;
  }
  const auto& topology = people_.world().topology();
  auto regions = topology.regions;
  ranges::rotate(regions, std::ranges::find(regions, region));
  std::ranges::stable_sort(regions, {},
                           [&](const auto& other) { return topology.distance(region, other); });
  for (std::size_t i = 0; edges.empty(); ++i) {
    for (const auto& each : watched_) {
      if (each.edge->spec().region == regions[i % regions.size()] &&
          (each.is_up || i >= regions.size())) {
        edges.push_back(each.edge);
      }
    }
  }
  return edges;
}

GeoDns::Edges GeoDns::resolve(const std::string& region, std::uint64_t user) {
  const auto now = people_.world().engine().now();
  auto& cached = cached_[region];
  if (now >= cached.until) {
    cached = {answer(region), now + answer_life};
  }
  auto edges = cached.edges;
  const bool is_plain = people_.world().topology().dns == drill::Dns::plain;
  const auto first = is_plain ? user % edges.size() : people_.random().below(edges.size());
  ranges::rotate(edges, edges.begin() + static_cast<std::ptrdiff_t>(first));
  return edges;
}

}  // namespace hearth::sim
