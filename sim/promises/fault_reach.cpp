#include "sim/promises/fault_reach.hpp"

#include <type_traits>
#include <utility>
#include <variant>

namespace hearth::sim {

namespace {

/// Longer than the time between two looks, so that no fault passes unseen.
constexpr Millis fault_lingers{2000};

template <class Action, class... Kinds>
constexpr bool is_one_of = (std::is_same_v<Action, Kinds> || ...);

/// These show in the world's state, or do not come between homes and directories.
template <class Action>
constexpr bool is_plain_fault =
    is_one_of<Action, drill::KillProcess, drill::RestartProcess, drill::KillRegion,
              drill::RestoreRegion, drill::DrainRegion, drill::DrainNode, drill::PartitionLinks,
              drill::TamperSplice, drill::HotItem, drill::LeapInTime, drill::UpgradeProcess,
              drill::FailAuthorities, drill::MistypeDomain, drill::FailExports, drill::LoadSurge,
              drill::HealAll>;

/// These have no duration and leave nothing behind, or strike only the object store.
template <class Action>
constexpr bool passes_at_once =
    is_one_of<Action, drill::ResetProcess, drill::ReplaceNode, drill::RenewNodeList,
              drill::HalfOpenLinks, drill::RebindNat, drill::FailStore, drill::DamageStore>;

bool is_among(const std::set<std::string>& names, const SimNode& node) {
  return names.empty() || names.contains(node.name());
}

}  // namespace

FaultReach::Names FaultReach::names_of(const drill::NodeChoice& choice) const {
  Names names;
  for (const auto& node : drill::candidates(choice, scene_.world().topology())) {
    names.insert(node.name);
  }
  return names;
}

void FaultReach::read_plan() {
  for (; faults_read_ < scene_.method.size(); ++faults_read_) {
    const auto& fault = scene_.method[faults_read_];
    Reach reach{.from = fault.at, .every = fault.every, .rounds = fault.times};
    if (fault.lasts > Millis{0}) {
      reach.round_lasts = fault.lasts;
      reach.until = fault.at + fault.every * (fault.times - 1) + fault.lasts;
    }
    const auto add = [&]<class Action>(const Action& action) {
      if constexpr (requires { action.links.from; }) {
        reach.nodes = names_of(action.links.from);
        reach.peers = names_of(action.links.to);
      } else if constexpr (is_one_of<Action, drill::LieToHomes>) {
        // A home cannot tell that a directory withholds events, so an honest one does not help it.
      } else if constexpr (requires { action.nodes.names; }) {
        reach.nodes = names_of(action.nodes);
      }
      if constexpr (is_one_of<Action, drill::ReconnectHerd>) {
        reach.round_lasts = action.within;
      } else if constexpr (passes_at_once<Action>) {
        reach.round_lasts = Millis{0};
      }
      if (!is_plain_fault<Action>) {
        reaches_.push_back(reach);
      }
    };
    std::visit(add, fault.action);
  }
}

void FaultReach::look() {
  read_plan();
  if (!first_healed_at_) {
    first_healed_at_ = scene_.healed_at;
  }
  const auto now = scene_.now();
  const bool is_over = first_healed_at_ && now > *first_healed_at_ + fault_lingers;
  for (auto& reach : reaches_) {
    reach.is_active = !is_over && now + fault_lingers >= scene_.zero + reach.from &&
                      (!reach.until || now <= scene_.zero + *reach.until + fault_lingers);
    has_been_plain_ = has_been_plain_ && !reach.is_active;
  }
}

bool FaultReach::may_be_hindered(const SimNode& node) const {
  return std::ranges::any_of(reaches_, [&node](const Reach& reach) {
    return reach.is_active && !reach.peers && is_among(reach.nodes, node);
  });
}

bool FaultReach::Reach::lies_between(const SimNode& one, const SimNode& other) const {
  return peers && ((is_among(nodes, one) && is_among(*peers, other)) ||
                   (is_among(nodes, other) && is_among(*peers, one)));
}

Instant FaultReach::unhindered_since(const SimNode& one, const SimNode& other) const {
  auto since = Instant::min();
  for (const auto& reach : reaches_) {
    const bool strikes_one = is_among(reach.nodes, one) || is_among(reach.nodes, other);
    if (scene_.now() >= scene_.zero + reach.from &&
        (reach.peers ? reach.lies_between(one, other) : strikes_one)) {
      const auto first = scene_.zero + reach.from;
      const auto round =
          reach.rounds > 1 ? std::min((scene_.now() - first) / reach.every, reach.rounds - 1) : 0;
      const auto end =
          reach.round_lasts ? first + round * reach.every + *reach.round_lasts : Instant::max();
      since = std::max(since, std::min(end, first_healed_at_.value_or(scene_.now())));
    }
  }
  return since;
}

bool FaultReach::is_clear(const SimNode& one, const SimNode& other) const {
  const auto is_between = [&](const Reach& reach) {
    return reach.is_active && reach.lies_between(one, other);
  };
  if (!one.up() || !other.up() || may_be_hindered(one) || may_be_hindered(other)) {
    return false;
  }
  return &one == &other || (scene_.world().network().is_way_open(one.host(), other.host()) &&
                            std::ranges::none_of(reaches_, is_between));
}

}  // namespace hearth::sim
