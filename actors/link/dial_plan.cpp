#include "actors/link/dial_plan.hpp"

#include "messages/base/probe.hpp"

#include <algorithm>
#include <tuple>

namespace hearth::link {

namespace {

constexpr std::uint64_t pause_least_ms = 50;
constexpr std::uint64_t pause_most_ms = 5000;
/// A connection that breaks sooner is a try that failed: a peer that accepts and drops us must not
/// be dialled in a tight loop.
constexpr Millis held_after{2000};
/// From so many tries on, the pause is the longest.
constexpr std::uint32_t tries_of_an_outage = 7;
/// A retry takes about this much of the budget's time.
constexpr std::uint64_t retry_price_ms = 1100;
constexpr Millis budget_most{12 * retry_price_ms};
/// When one server is back, others probably are.
constexpr Millis refund_for_success{4 * retry_price_ms};

/// Source: Steele, Lea, Flood: Fast splittable pseudorandom number generators, 2014 (SplitMix64).
std::uint64_t draw(std::uint64_t& state) {
  state += 0x9e3779b97f4a7c15U;
  auto z = state;
  z = (z ^ (z >> 30U)) * 0xbf58476d1ce4e5b9U;
  z = (z ^ (z >> 27U)) * 0x94d049bb133111ebU;
  return z ^ (z >> 31U);
}

}  // namespace

void DialPlan::want(const NodeId& node, Role role) {
  targets_.emplace(node, Target{.role = role});
  find_next();
}

void DialPlan::forget(const NodeId& node) {
  targets_.erase(node);
  find_next();
}

std::vector<NodeId> DialPlan::wanted() const {
  std::vector<NodeId> nodes;
  for (const auto& entry : targets_) {
    nodes.push_back(entry.first);
  }
  return nodes;
}

Millis DialPlan::pause_after(std::uint32_t tries) {
  const auto most = std::min(pause_most_ms, pause_least_ms << std::min(tries, tries_of_an_outage));
  return Millis(static_cast<std::int64_t>(most / 2 + draw(chance_) % (most / 2 + 1)));
}

void DialPlan::pace(Role role, Millis spread) {
  spread_by_role_[role] = spread;
  find_next();
}

void DialPlan::draw_pace(Target& target, Instant now) {
  target.paced_since = now;
  target.paced_share = static_cast<double>(draw(pace_chance_)) / 0x1p64;
}

Instant DialPlan::paced_until(const Target& target) const {
  const auto spread = spread_by_role_.find(target.role);
  if (spread == spread_by_role_.end() || !target.paced_since) {
    return Instant::min();
  }
  return *target.paced_since + std::chrono::floor<Millis>(spread->second * target.paced_share);
}

bool DialPlan::must_pay(const Target& target) const {
  return has_budget_ && target.tries > 0 && !target.has_refused;
}

Instant DialPlan::due_at(const Target& target) const {
  if (target.phase != Phase::waiting) {
    return Instant::max();
  }
  const auto is_busy_neighbour = [&target](const auto& each) {
    const Target& other = each.second;
    return other.role == target.role &&
           (other.has_refused || (other.has_hung_up && other.phase == Phase::trying));
  };
  const bool was_just_lost = target.since != Instant{} && target.tries < tries_of_an_outage;
  if (has_budget_ && !target.has_refused && !was_just_lost &&
      std::ranges::count_if(targets_, is_busy_neighbour) >= 2) {
    return Instant::max();
  }
  // Otherwise both might spend a handshake on a caller who needs only one of them for now.
  const auto is_tried_again = [&](const auto& each) {
    return is_busy_neighbour(each) && each.second.phase == Phase::trying && each.second.has_refused;
  };
  if (has_budget_ && target.has_refused && std::ranges::any_of(targets_, is_tried_again)) {
    return Instant::max();
  }
  const auto next = std::max(target.next, paced_until(target));
  return must_pay(target) ? std::max(next, budget_at_) : next;
}

/// A node that has just been lost gets the budget before those that have long been away.
std::vector<DialPlan::Try> DialPlan::due(Instant now) {
  const auto rank = [this, now](const auto& each) {
    const Target& target = each.second;
    return std::tuple(due_at(target) > now, std::min(target.tries, tries_of_an_outage),
                      target.next);
  };
  std::vector<Try> tries;
  while (next_ && *next_ <= now) {
    auto& [node, target] = *std::ranges::min_element(targets_, {}, rank);
    if (must_pay(target)) {
      const Millis price(retry_price_ms * 3 / 4 + draw(chance_) % (retry_price_ms / 2));
      budget_at_ = std::max<Instant>(budget_at_, now - budget_most) + price;
    }
    tries.push_back(Try{node, target.tries});
    target.phase = Phase::trying;
    target.next = now + pause_after(target.tries);
    ++target.tries;
    draw_pace(target, now);
    find_next();
  }
  return tries;
}

void DialPlan::came(const NodeId& node, Instant now) {
  const auto found = targets_.find(node);
  if (found != targets_.end()) {
    found->second.phase = Phase::connected;
    found->second.since = now;
    found->second.has_refused = false;
    budget_at_ = std::max<Instant>(budget_at_, now - budget_most) - refund_for_success;
    find_next();
  }
}

void DialPlan::went(const NodeId& node, Instant now, bool has_hung_up) {
  const auto found = targets_.find(node);
  if (found == targets_.end()) {
    return;
  }
  auto& target = found->second;
  target.has_hung_up = has_hung_up;
  target.phase = Phase::waiting;
  HEARTH_PROBE(now - target.since < held_after, "link: a connection breaks at once");
  if (now - target.since >= held_after) {
    target.tries = 0;
  }
  target.next = now + pause_after(target.tries);
  draw_pace(target, now);
  find_next();
}

void DialPlan::failed(const NodeId& node, bool has_hung_up) {
  const auto found = targets_.find(node);
  if (found != targets_.end() && found->second.phase == Phase::trying) {
    found->second.phase = Phase::waiting;
    found->second.has_refused = false;
    found->second.has_hung_up = has_hung_up;
    find_next();
  }
}

void DialPlan::refused(const NodeId& node, Instant until) {
  const auto found = targets_.find(node);
  if (found != targets_.end() && found->second.phase == Phase::trying) {
    found->second.phase = Phase::waiting;
    found->second.has_refused = true;
    found->second.next = until;
    find_next();
  }
}

void DialPlan::find_next() {
  next_.reset();
  for (const auto& entry : targets_) {
    if (const auto due = due_at(entry.second); due < next_.value_or(Instant::max())) {
      next_ = due;
    }
  }
}

}  // namespace hearth::link
