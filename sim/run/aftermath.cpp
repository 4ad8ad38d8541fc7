#include "sim/run/aftermath.hpp"

#include "actors/relay/relay_machine.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/library_question.hpp"
#include "sim/run/dormant_homes.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <memory>
#include <set>
#include <vector>

namespace hearth::sim {

namespace {

using namespace std::chrono_literals;

constexpr Millis patience{30'000};
constexpr std::uint32_t items_max = 500;

void expect_playing(Town& town, const std::string& when) {
  if (!town.everybody_browses(patience)) {
    town.record().violate("P7", "world", "somebody cannot browse " + when);
  } else if (!town.everybody_plays(patience)) {
    town.record().violate("P7", "world", "somebody cannot play another track " + when);
  }
}

/// Answers by what was asked; empty: there was none.
using Inventory = std::map<std::string, std::string>;

Inventory take_inventory(Town& town) {
  auto& world = town.world();
  Inventory answers;
  static_cast<void>(town.list_devices(patience));
  for (const auto* household : town.open_households()) {
    auto& manager = town.manager_of(*household);
    auto& devices = answers["devices of " + household->account];
    if (const auto listed = town.record().accounts().last_list(household->founder)) {
      devices = to_text(listed->account) + std::to_string(listed->sequence);
      for (const auto& device : listed->devices) {
        const auto bytes = encode(device);
        devices.append(bytes.begin(), bytes.end());
      }
    }
    for (const auto* home : household->homes) {
      auto& items = answers["items of " + home->name()];
      manager.client()->ask(
          client::AskHome{home->id(),
                          home::SearchItems{std::string(plaintext_marker), {}, items_max}},
          [&items](const Result<client::Answer>& answer) {
            if (answer) {
              const auto envelope = pack({}, std::get<home::ItemsPage>(answer.value()));
              items.assign(envelope.bytes().begin(), envelope.bytes().end());
            }
          });
    }
  }
  const auto all_came = [&answers] {
    return std::none_of(answers.begin(), answers.end(),
                        [](const auto& each) { return each.second.empty(); });
  };
  // Beyond the patience of a question no answer comes any more that could write here.
  static_cast<void>(world.run_until(world.engine().now() + patience, all_came));
  return answers;
}

}  // namespace

void live_without_directories(Town& town, Millis lasts) {
  auto& world = town.world();
  const auto end = world.engine().now() + lasts;
  const auto directories = world.nodes(drill::Role::directory);
  town.record().disturbed();
  for (auto* directory : directories) {
    world.keep_down(*directory);
    directory->crash();
  }
  expect_playing(town, "without directories");
  for (auto* super_peer : world.nodes(drill::Role::super_peer)) {
    super_peer->crash();
    world.run_for(2s);
    super_peer->boot();
    expect_playing(town, fmt::format("after a restart of {}", super_peer->name()));
  }
  world.run_for(std::max(end - world.engine().now(), Instant::duration{0}));
  expect_playing(town, "after a while without directories");
  for (auto* directory : directories) {
    world.let_start(*directory);
    directory->boot();
  }
  town.record().healed();
}

void expect_bills_to_be_counted(Town& town) {
  auto& world = town.world();
  const auto super_peers = world.nodes(drill::Role::super_peer);
  const auto owes = [&] {
    return std::any_of(super_peers.begin(), super_peers.end(), [&world](const SimNode* node) {
      const auto* relay = node->machine<relay::RelayMachine>();
      return relay != nullptr && !world.struck().contains(node) && relay->counts().bills > 0;
    });
  };
  // A small bill is counted in the round after its last growth.
  const auto end = world.engine().now() + patience + relay::UsageOutbox::told_every;
  while (owes() && world.engine().now() < end) {
    world.run_for(1s);
  }
  if (owes()) {
    town.record().violate("P9", "world", "a super-peer keeps bills that nobody counts");
  }
}

void lift_quotas(Town& town) {
  auto& world = town.world();
  if (world.limits().quota_bytes == 0) {
    return;
  }
  const auto directories = world.nodes(drill::Role::directory);
  const auto limited = std::make_shared<std::set<std::string>>();
  for (const auto* household : town.open_households()) {
    limited->insert(household->account);
  }
  const auto end = world.engine().now() + patience;
  for (std::size_t turn = 0; !limited->empty() && world.engine().now() < end; ++turn) {
    for (const auto& name : *limited) {
      directories[turn % directories.size()]->order(
          {directory::AccountQuota{name, directory::QuotaOrder::set, 0}},
          [limited, name](const replication::OperatorAnswer& answer) {
            if (std::holds_alternative<directory::UsageShown>(answer.what)) {
              limited->erase(name);
            }
          });
    }
    world.run_for(1s);
  }
  if (!limited->empty()) {
    town.record().violate("P9", "world", "the operator cannot lift a quota");
  }
  world.run_for(patience);
}

void restart_everybody(Town& town) {
  const auto before = take_inventory(town);
  town.record().disturbed();
  for (const auto& node : town.world().nodes()) {
    node->crash();
    node->boot();
  }
  town.record().healed();
  const auto end = town.world().engine().now() + patience;
  if (!town.everybody_browses(patience)) {
    town.record().violate("P6", "world", "somebody cannot browse after a restart of all nodes");
    return;
  }
  expect_dormant_homes_back(town.record().scene(), end);
  town.world().run_for(3s);  // Homes look through their folders at every start.
  const auto after = take_inventory(town);
  for (const auto& [what, answer] : before) {
    if (answer.empty() || after.at(what).empty()) {
      town.record().violate("P6", "world", "nobody answers for the " + what);
    } else if (answer != after.at(what)) {
      town.record().violate("P10", "world", "a restart changed the " + what);
    }
  }
}

}  // namespace hearth::sim
