#include "sim/run/dormant_homes.hpp"

#include "actors/home/home_machine.hpp"
#include "sim/run/load_watch.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <vector>

namespace hearth::sim {

bool let_homes_fall_dormant(World& world) {
  constexpr Millis turn{2};              // Servers can follow that.
  constexpr Millis dormant_by{150'000};  // A home needs 60 to 90 s.
  world.send_owners_away();
  std::vector<const SimNode*> awake;
  for (const auto& household : world.away_households()) {
    for (auto* home : household.homes) {
      home->boot();
      awake.push_back(home);
      world.run_for(turn);
    }
  }
  const auto end = world.engine().now() + dormant_by;
  while (!awake.empty() && world.engine().now() < end) {
    world.run_for(std::chrono::seconds(1));
    std::erase_if(awake, [](const SimNode* home) {
      const auto* machine = home->machine<home::HomeMachine>();
      return machine != nullptr && machine->is_dormant();
    });
  }
  return awake.empty();
}

void expect_dormant_homes_back(Scene& scene, Instant end) {
  if (scene.world().away_households().empty()) {
    return;
  }
  const auto await_two_each = [&scene](Instant until) {
    while (homes_short_of(2, scene) > 0 && scene.now() < until) {
      scene.world().run_for(std::chrono::seconds(1));
    }
  };
  await_two_each(end);
  if (const auto missing = homes_short_of(1, scene); missing > 0) {
    scene.violate("P6", "world",
                  fmt::format("{} homes have no super-peer after a restart of all nodes", missing));
  }
  // A home that yields to a herd has its second one within 70 s (docs/operating/capacity.md).
  await_two_each(end + std::chrono::seconds(40));
}

}  // namespace hearth::sim
