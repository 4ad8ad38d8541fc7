#include "actors/client/path_choice.hpp"

#include "actors/link/parking_policy.hpp"
#include "messages/base/probe.hpp"

#include <algorithm>
#include <utility>

namespace hearth::client {

namespace {

using home::PathKind;
using home::PathObstacle;

/// Ranks the kinds of path by preference. Lower is better.
int rank_of(PathKind kind) {
  if (kind == PathKind::lan) {
    return 0;
  }
  return kind == PathKind::relay ? 2 : 1;
}

PathReason reason_for(PathKind direct) {
  if (direct == PathKind::lan) {
    return PathReason::same_network;
  }
  return direct == PathKind::ipv6 ? PathReason::ipv6 : PathReason::port_mapped;
}

}  // namespace

bool may_dial(const home::DirectAddress& address, const std::vector<AddressRange>& subnets) {
  const auto& [host, port] = address.endpoint;
  const auto parsed = AddressRange::parse(host);
  // Only the canonical spelling is accepted, because the resolver may read another differently.
  if (!parsed || parsed->address() != host || port < home::direct_port_min) {
    return false;
  }
  if (address.kind == PathKind::lan) {
    const auto has_it = [&parsed](const AddressRange& subnet) { return subnet.contains(*parsed); };
    return parsed->is_dialable() && std::any_of(subnets.begin(), subnets.end(), has_it);
  }
  return (address.kind == PathKind::ipv6 || address.kind == PathKind::mapped) &&
         parsed->is_public();
}

bool PathChoice::is_in_use(Instant now) const {
  return used_at_ && now - *used_at_ < use_lasts;
}

void PathChoice::set_subnets(std::vector<AddressRange> subnets, Instant now) {
  if (subnets != subnets_) {
    subnets_ = std::move(subnets);
    take_addresses(now);
    doubt_all(now);
  }
}

void PathChoice::refresh(Instant now) {
  used(now);
  wants_refresh_ = true;
}

PathOrders PathChoice::advance(Instant now) {
  PathOrders orders;
  const bool is_racing = is_allowed_ && is_in_use(now);
  if (!is_asking_ && (wants_refresh_ || (is_racing && now >= ask_at_))) {
    orders.asks = is_asking_ = true;
  }
  for (auto& each : candidates_) {
    if (is_racing && each.probe == 0 && each.probe_at && now >= *each.probe_at) {
      each.probe = ++last_probe_;
      each.probe_at.reset();
      orders.probes.push_back({each.probe, place_of(each)});
    }
  }
  std::vector<link::DataPlace> places;
  const auto* best = usable(now);
  if (best != nullptr && used_at_ && now - *used_at_ < link::ParkingPolicy::use_lasts) {
    places.push_back(place_of(*best));
  }
  if (places != parked_at_) {
    parked_at_ = places;
    orders.park_at = std::move(places);
  }
  return orders;
}

std::optional<Instant> PathChoice::wake_at(Instant now) const {
  auto wake = Instant::max();
  if (!parked_at_.empty() && used_at_) {
    wake = *used_at_ + link::ParkingPolicy::use_lasts;
  }
  if (is_allowed_ && is_in_use(now)) {
    wake = is_asking_ ? wake : std::min(wake, ask_at_);
    for (const auto& each : candidates_) {
      wake = each.probe == 0 ? std::min(wake, each.probe_at.value_or(wake)) : wake;
    }
  }
  return wake == Instant::max() ? std::nullopt : std::optional(wake);
}

void PathChoice::listed(const std::optional<HomeAddresses>& answer, Instant now) {
  is_asking_ = wants_refresh_ = false;
  if (!answer) {
    ask_at_ = now + ask_again_after;
    return;
  }
  const bool is_new_session = answer->key.name != home_.key.name;
  home_ = *answer;
  has_answered_ = true;
  ask_at_ = now + (home_.shown.lan == PathObstacle::turned_off ? ask_period_off : ask_period);
  take_addresses(now);
  if (is_new_session) {
    doubt_all(now);
  }
}

/// Makes each dialable address of the home a candidate due for a probe. Known ones keep history.
void PathChoice::take_addresses(Instant now) {
  auto before = std::exchange(candidates_, {});
  for (const auto& address : home_.shown.addresses) {
    if (!is_allowed_ || candidates_.size() >= home::direct_addresses_max ||
        !may_dial(address, subnets_) || find(address) != nullptr) {
      continue;
    }
    const auto known = std::find_if(before.begin(), before.end(), [&address](const auto& each) {
      return each.address == address;
    });
    auto& candidate = candidates_.emplace_back(known == before.end() ? Candidate{address} : *known);
    if (candidate.probe == 0) {
      candidate.probe_at = std::max(now, candidate.held_until);
    }
  }
  choose();
}

/// Stops using every address until a new probe of it succeeds. None begins before `probe_at`.
void PathChoice::doubt_all(Instant probe_at) {
  for (auto& each : candidates_) {
    each.works_since.reset();
    each.probe = 0;
    each.probe_at = std::max(probe_at, each.held_until);
  }
  chosen_.reset();
}

void PathChoice::probed(std::uint64_t id, std::optional<std::chrono::microseconds> round_trip,
                        Instant now) {
  for (auto& each : candidates_) {
    if (each.probe == id) {
      each.probe = 0;
      each.works_since = round_trip ? std::optional(now) : std::nullopt;
      each.round_trip = round_trip.value_or(each.round_trip);
      each.trouble = PathReason::unreachable;
    }
  }
  choose();
}

/// Picks the address for direct streams, a LAN one first. Among equals the choice changes only for
/// less than half the round trip, because each change replaces the idle connections kept ready.
void PathChoice::choose() {
  const auto* best = chosen();
  for (const auto& each : candidates_) {
    if (!each.works_since) {
      continue;
    }
    if (best == nullptr || std::pair(rank_of(each.address.kind), 2 * each.round_trip) <
                               std::pair(rank_of(best->address.kind), best->round_trip)) {
      best = &each;
    }
  }
  chosen_ = best == nullptr ? std::nullopt : std::optional(best->address);
}

PathChoice::Candidate* PathChoice::find(const home::DirectAddress& address) {
  const auto found = std::find_if(candidates_.begin(), candidates_.end(),
                                  [&address](const auto& each) { return each.address == address; });
  return found == candidates_.end() ? nullptr : &*found;
}

const PathChoice::Candidate* PathChoice::chosen() const {
  const auto found = std::find_if(candidates_.begin(), candidates_.end(), [this](const auto& each) {
    return each.works_since && each.address == chosen_;
  });
  return found == candidates_.end() ? nullptr : &*found;
}

const PathChoice::Candidate* PathChoice::usable(Instant now) const {
  const auto* best = chosen();
  return best != nullptr && best->works_since && now - *best->works_since < memory ? best : nullptr;
}

link::DataPlace PathChoice::place_of(const Candidate& candidate) const {
  return {{candidate.address.endpoint}, home_.key};
}

void PathChoice::route(StreamPlan& plan, Instant now) {
  used(now);
  if (!is_allowed_ || !has_answered_ || plan.route.direct) {
    return;
  }
  // The stream belongs to a new session, whose key the home's listener for direct connections
  // learns only when we ask for its addresses. So ask now, and probe again later.
  if (seal::data_key(plan.context.master).name != home_.key.name) {
    doubt_all(now + ask_again_after);
    ask_at_ = now;
    return;
  }
  const auto* best = usable(now);
  if (best == nullptr) {
    return;
  }
  const bool stays = now < best->stay_until;
  plan.data = {best->address.endpoint};
  plan.data_key = home_.key;
  plan.ticket.clear();
  plan.route = {{},
                stays ? std::chrono::ceil<Millis>(best->stay_until - now) : Millis{0},
                stays ? best->slow_rate / 2 : 0,
                best->address};
}

bool PathChoice::is_better_than(const StreamRoute& route, Instant now) const {
  return rank_of(path(now)) < rank_of(route.direct ? route.direct->kind : PathKind::relay);
}

void PathChoice::broke(const StreamRoute& route, const StreamBroken& broken, Instant now) {
  // The path is not to blame if the home is busy, or if the stream moves on purpose.
  const auto code = broken.error.code;
  if (!broken.resumable || code == ErrorCode::overloaded || code == ErrorCode::limit_reached) {
    return;
  }
  auto* failed = route.direct ? find(*route.direct) : nullptr;
  // Ignore a break while the path is already avoided, so streams that break together count once.
  if (failed == nullptr || now < failed->held_until) {
    return;
  }
  failed->breaks = now - failed->broke_at < memory ? std::min(failed->breaks + 1, 16U) : 1;
  HEARTH_PROBE(true, "client: a direct path breaks");
  failed->broke_at = now;
  failed->held_until = now + std::min<Millis>(hold_most, hold_first * (1U << failed->breaks) / 2);
  failed->trouble = PathReason::broke;
  doubt_all(now + doubt_lasts);  // Probe all addresses anew: they may share the failed link.
  ask_at_ = now;
}

void PathChoice::was_slow(const StreamRoute& route, std::uint64_t bytes_per_s, Instant now) {
  if (auto* slow = route.direct ? find(*route.direct) : nullptr) {
    slow->slow_rate = bytes_per_s;
    slow->held_until = now + memory;
    slow->stay_until = {};
    slow->trouble = PathReason::too_slow;
    doubt_all(now + doubt_lasts);
    return;
  }
  // Allow a slow direct path again if the relay is at most 25 % faster, because the bottleneck is
  // then the home's or the player's own connection.
  for (auto& each : candidates_) {
    if (!route.direct && each.trouble == PathReason::too_slow && now < each.held_until &&
        bytes_per_s <= each.slow_rate + each.slow_rate / 4) {
      each.stay_until = std::exchange(each.held_until, now);
      each.probe_at = now;
    }
  }
}

PathKind PathChoice::path(Instant now) const {
  const auto* best = usable(now);
  return best == nullptr ? PathKind::relay : best->address.kind;
}

bool PathChoice::is_settled() const {
  const auto* best = chosen();
  const auto may_change_it = [best](const Candidate& each) {
    return each.probe != 0 && (best == nullptr || best == &each ||
                               rank_of(each.address.kind) < rank_of(best->address.kind));
  };
  return !wants_refresh_ && std::none_of(candidates_.begin(), candidates_.end(), may_change_it);
}

std::optional<PathView> PathChoice::view(Instant now) const {
  if (!has_answered_) {
    return std::nullopt;
  }
  if (home_.is_lan_session) {
    return PathView{PathKind::lan, PathReason::no_server, home_.round_trip};
  }
  if (const auto* best = usable(now)) {
    return PathView{best->address.kind, reason_for(best->address.kind), best->round_trip};
  }
  return PathView{PathKind::relay, why_relayed(), home_.round_trip};
}

PathReason PathChoice::why_relayed() const {
  if (!is_allowed_) {
    return PathReason::turned_off_here;
  }
  for (const auto& each : candidates_) {
    if (each.trouble != PathReason::unreachable) {
      return each.trouble;
    }
  }
  // Report a failed port mapping rather than `unreachable`: a silent LAN address may only mean that
  // the client is in another household with the same private subnet.
  switch (home_.shown.mapped) {
    case PathObstacle::searching: return PathReason::searching;
    case PathObstacle::no_router: return PathReason::no_router;
    case PathObstacle::router_refused: return PathReason::router_refused;
    case PathObstacle::double_nat: return PathReason::double_nat;
    default: break;
  }
  if (!candidates_.empty()) {
    return PathReason::unreachable;
  }
  if (home_.shown.lan == PathObstacle::turned_off) {
    return PathReason::turned_off;
  }
  if (home_.shown.lan == PathObstacle::cannot_listen) {
    return PathReason::cannot_listen;
  }
  return home_.shown.mapped == PathObstacle::not_allowed ? PathReason::not_allowed
                                                         : PathReason::no_address;
}

}  // namespace hearth::client
