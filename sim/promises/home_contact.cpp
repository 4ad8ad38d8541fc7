#include "sim/promises/home_contact.hpp"

#include "actors/directory/directory_machine.hpp"
#include "actors/home/home_machine.hpp"
#include "actors/runtime/placement.hpp"

#include <algorithm>
#include <utility>

namespace hearth::sim {

namespace {

/// A home that dies sooner than this after it has heard of an event may not have stored it.
constexpr Millis event_stored_within{3000};
constexpr Millis leap_min{2000};

}  // namespace

void HomeContact::look() {
  reach_.look();
  if (scene_.now() - std::exchange(looked_at_, scene_.now()) > leap_min) {
    homes_.clear();  // Time has leapt, or nobody has looked yet.
  }
  const auto led = led_directories();
  for (const auto& household : scene_.world().households()) {
    for (const auto* home : household.homes) {
      watch(*home, led);
    }
  }
}

/// Returns the directories that reach the leader of every group, which in turn reaches a majority.
std::set<NodeId> HomeContact::led_directories() const {
  auto& world = scene_.world();
  std::map<NodeId, std::pair<const SimNode*, const directory::DirectoryMachine*>> all;
  for (const auto* node : world.nodes(drill::Role::directory)) {
    all[node->id()] = {node, node->machine<directory::DirectoryMachine>()};
  }
  std::set<NodeId> may_lead;
  for (const auto& entry : all) {
    const auto reached = std::ranges::count_if(all, [&](const auto& other) {
      return reach_.is_clear(*entry.second.first, *other.second.first);
    });
    if (entry.second.second != nullptr && 2 * static_cast<std::size_t>(reached) > all.size()) {
      may_lead.insert(entry.first);
    }
  }
  std::set<NodeId> led;
  for (const auto& [id, follower] : all) {
    bool is_led = follower.second != nullptr && !world.struck().contains(follower.first);
    for (std::uint32_t group = 0; is_led && group < world.groups(); ++group) {
      const auto leader = follower.second->leader_of(GroupId{group});
      is_led = may_lead.contains(leader) &&
               all.at(leader).second->leader_of(GroupId{group}) == leader &&
               reach_.is_clear(*follower.first, *all.at(leader).first);
    }
    if (is_led) {
      led.insert(id);
    }
  }
  return led;
}

/// Directly, or through a super-peer at which it is attached.
bool HomeContact::reaches(const SimNode& home, const SimNode& directory) const {
  if (reach_.is_clear(home, directory)) {
    return true;
  }
  const auto* machine = home.machine<home::HomeMachine>();
  const auto& super_peers = scene_.world().nodes(drill::Role::super_peer);
  return machine != nullptr && std::ranges::any_of(super_peers, [&](const auto* node) {
           return machine->is_attached_to(node->id()) && reach_.is_clear(home, *node) &&
                  reach_.is_clear(*node, directory);
         });
}

void HomeContact::watch(const SimNode& home, const std::set<NodeId>& led) {
  if (reach_.may_be_hindered(home)) {
    homes_.erase(home.id());
    return;
  }
  if (!home.up()) {
    return;
  }
  auto& watched = homes_[home.id()];
  const auto& member = home.member();
  if (std::exchange(watched.listed_in, member.nodes.version()) != member.nodes.version()) {
    watched.directories =
        choose_nodes(member.nodes, Role::directory, member.region, home.id(), directories_wanted);
  }
  const bool is_in_contact = std::ranges::any_of(watched.directories, [&](const NodeId& id) {
    return led.contains(id) && reaches(home, *scene_.world().find(id));
  });
  const auto now = scene_.now();
  watched.calm_since = watched.calm_since.value_or(now);
  watched.in_contact_since =
      is_in_contact ? std::optional(watched.in_contact_since.value_or(now)) : std::nullopt;
  note_chains(home, watched);
}

/// A home must keep what it knows of its own account. It may forget that of a former guest.
void HomeContact::note_chains(const SimNode& home, Watched& watched) {
  const auto* machine = home.machine<home::HomeMachine>();
  if (machine == nullptr) {
    return;
  }
  if (const auto own = machine->follows()) {
    watched.chains[own->account].try_emplace(machine->history().length(), scene_.now());
  }
  for (const auto& kept : scene_.shares.all()) {
    if (kept.granted.home == home.id()) {
      auto& lengths = watched.chains[kept.granted.grantee];
      const auto length = machine->length_of(kept.granted.grantee);
      lengths.erase(lengths.upper_bound(length), lengths.end());
      lengths.try_emplace(length, scene_.now());
    }
  }
}

void HomeContact::node_died(const NodeId& node) {
  const auto found = homes_.find(node);
  if (found == homes_.end()) {
    return;
  }
  found->second.calm_since.reset();
  found->second.in_contact_since.reset();
  for (auto& [account, lengths] : found->second.chains) {
    std::erase_if(lengths, [this](const auto& each) {
      return scene_.now() < each.second + event_stored_within;
    });
  }
}

std::optional<Instant> HomeContact::calm_since(const NodeId& home) const {
  const auto found = homes_.find(home);
  return found == homes_.end() || scene_.now() - looked_at_ > leap_min ? std::nullopt
                                                                       : found->second.calm_since;
}

std::optional<Instant> HomeContact::in_contact_since(const NodeId& home) const {
  return calm_since(home) ? homes_.at(home).in_contact_since : std::nullopt;
}

std::optional<Instant> HomeContact::heard_at(const NodeId& home, const AccountId& account,
                                             std::uint64_t number) const {
  const auto watched = homes_.find(home);
  if (watched == homes_.end() || !watched->second.chains.contains(account)) {
    return std::nullopt;
  }
  const auto& lengths = watched->second.chains.at(account);
  const auto first = lengths.lower_bound(number);
  return first == lengths.end() ? std::nullopt : std::optional(first->second);
}

}  // namespace hearth::sim
