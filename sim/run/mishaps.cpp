#include "sim/run/mishaps.hpp"

#include "actors/library/entries/item_id.hpp"
#include "sim/run/account_trial.hpp"
#include "sim/run/people.hpp"
#include "sim/run/support_trial.hpp"
#include "sim/world/sim_edge.hpp"

#include <array>
#include <string>
#include <vector>

namespace hearth::sim {

namespace {

using namespace std::chrono_literals;

void expect_streams(Town& town, Millis within, const std::string& when) {
  if (!town.everybody_plays(within)) {
    town.record().violate("P6", "world", "somebody cannot play " + when);
  }
}

/// Clients at rest let their tickets expire, and homes become dormant.
void play_after_a_rest(Town& town) {
  town.world().run_for(4min);
  expect_streams(town, 10s, "after a rest");
}

/// A visitor types a short address that no home has, and must be told so once.
void mistype_an_address(Town& town) {
  for (auto* node : town.world().nodes(drill::Role::edge)) {
    if (!node->up()) {
      continue;
    }
    const auto life = node->lives();
    node->edge()->actor(edge::NameWanted{1, "nobody"});
    town.world().run_for(2s);
    if (node->up() && node->lives() == life &&
        (node->edge()->names_found.size() != 1 || node->edge()->names_found.front().home)) {
      town.record().violate("P6", node->name(), "does not say that no home has a short address");
    }
  }
}

void seek_past_the_end(Town& town) {
  const auto& household = *town.open_households().front();
  auto& home = *household.homes.front();
  const auto& file = home.media().files().begin()->second;
  auto& client = *town.manager_of(household).client();
  const auto playback = town.people().next_playback();
  client.play(playback, home.id(), home::item_id_of(Media::folder, file.path), file.size + 1, 1);
  town.world().run_for(5s);
  if (town.record().has_begun(playback) || town.record().scene().playing.contains(playback)) {
    town.record().violate("P5", home.name(), "does not refuse a range beyond the file");
  }
}

/// Somebody starts a second computer with the keys of a home that is in use.
void copy_a_home(Town& town) {
  auto& world = town.world();
  auto& original = *town.open_households().front()->homes.front();
  auto& copy = *world.households().back().homes.back();
  if (&copy == &original) {
    return;
  }
  expect_streams(town, 10s, "before a home is copied");
  const auto lives = original.lives();
  world.keep_down(copy);
  copy.crash();
  copy.renew(original.member().self);
  copy.boot();
  world.run_for(30s);
  if (copy.up() || !original.up() || original.lives() != lives) {
    town.record().violate("P6", original.name(), "does not outlive a copy of itself");
  }
}

/// Homes avoid a super-peer that has been drained, but not if it is the last one.
void lose_all_but_a_drained_super_peer(Town& town) {
  auto& world = town.world();
  auto super_peers = world.nodes(drill::Role::super_peer);
  std::erase_if(super_peers, [&world](const auto* node) { return world.struck().contains(node); });
  auto* last = town.people().pick(super_peers);
  last->relay()->machine(relay::DrainAsked{0, true});
  world.run_for(40s);
  last->relay()->machine(relay::DrainAsked{0, false});
  std::erase(super_peers, last);
  for (auto* lost : super_peers) {
    lost->crash();
  }
  world.run_for(30s);
  expect_streams(town, 10s, "through a super-peer that had been drained");
}

}  // namespace

void try_a_mishap(Town& town) {
  constexpr std::array stories{play_after_a_rest,
                               seek_past_the_end,
                               copy_a_home,
                               lose_all_but_a_drained_super_peer,
                               try_guessing,
                               try_flooding,
                               try_interrupted_sign_ups};
  town.record().dismiss_checkers();
  town.world().boot_all();  // The trial of a dormant home leaves the clients off.
  if (!town.everybody_browses(30s)) {
    town.record().violate("P6", "world", "somebody cannot browse before a mishap");
  }
  mistype_an_address(town);
  stories.at(town.people().random().below(stories.size()))(town);
  if (town.world().fork("support").chance(0.5)) {
    try_support(town);
  }
}

}  // namespace hearth::sim
