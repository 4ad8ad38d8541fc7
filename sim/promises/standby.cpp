// P6: a home can be met in two regions, if there are as many, so that one may die.

#include "actors/relay/relay_machine.hpp"
#include "sim/promises/checkers.hpp"
#include "sim/promises/fault_reach.hpp"

#include <algorithm>
#include <set>
#include <string>

namespace hearth::sim {

namespace {

class Standby final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P6"; }

  /// For ten minutes homes stay away from what has been drained.
  void finished() override {
    if (has_fault<drill::DrainRegion, drill::DrainNode>(scene_.method)) {
      return;
    }
    const auto regions = regions_of({});
    for (const auto* home : scene_.world().nodes(drill::Role::home)) {
      if (!scene_.is_closing_asked(home->id()) &&
          regions_of(home->id()).size() < std::min<std::size_t>(regions.size(), 2)) {
        violate(home->name(), "can be met in one region alone");
      }
    }
  }

 private:
  /// Where super-peers are that have `home`; without one, where any are.
  std::set<std::string> regions_of(const std::optional<NodeId>& home) {
    std::set<std::string> regions;
    for (const auto* node : scene_.world().nodes(drill::Role::super_peer)) {
      const auto* super_peer = node->machine<relay::RelayMachine>();
      const bool is_listed = super_peer != nullptr && !scene_.world().struck().contains(node);
      if (is_listed && (!home || super_peer->homes().contains(*home))) {
        regions.insert(node->spec().region);
      }
    }
    return regions;
  }
};

}  // namespace

std::unique_ptr<Checker> standby_checker(Scene& scene) {
  return std::make_unique<Standby>(scene);
}

}  // namespace hearth::sim
