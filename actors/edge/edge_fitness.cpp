#include "actors/edge/edge_fitness.hpp"

#include "messages/base/probe.hpp"

#include <algorithm>

namespace hearth::edge {

namespace {

/// A health probe takes one round trip each for TCP, the handshake and the command.
constexpr int round_trips_of_a_trial = 3;
/// Each 250 ms tick multiplies the recorded peak connection rate by this: a half-life of 17 s.
constexpr double calls_kept_per_tick = 0.99;

constexpr std::size_t percent_of(std::size_t misses) {
  return 100 * misses / EdgeFitness::requests_judged;
}

/// Whether `server` was rated slow `late_for` ago but has recovered, so that it is on probation.
bool has_returned(const Lateness& lateness, const NodeId& server, Instant now) {
  return !lateness.is_late(server, now) && lateness.is_late(server, now - Lateness::late_for);
}

}  // namespace

void EdgeFitness::timed(const NodeId& server, Role role, Millis took, Instant now) {
  servers_[server].role = role;
  lateness_.observe(server, took, now);
  note(server, lateness_.is_delayed(server, took), now);
}

void EdgeFitness::awaited(const NodeId& server, Millis so_far, Instant now) {
  const auto found = servers_.find(server);
  if (found != servers_.end() && now >= found->second.noted_at + pause_in_doubt &&
      lateness_.is_delayed(server, so_far - pause_in_doubt)) {
    note(server, true, now);
  }
}

void EdgeFitness::note(const NodeId& server, bool is_missed, Instant now) {
  auto& judged = servers_.at(server);
  if (is_missed && judged.misses.none()) {
    doubt_all();  // The delay may be on our side, so poll all servers more often to compare.
  }
  judged.shares_doubt = false;
  judged.noted_at = now;
  judged.misses <<= 1U;
  judged.misses[0] = is_missed;
  // `Lateness` detects only sustained delay. For intermittent delay, as from packet loss, mark a
  // server late if it often is, or has just recovered, while most servers had no late request.
  int clean_majority = 0;
  for (const auto& [id, each] : servers_) {
    if (each.role != Role::none) {
      clean_majority += each.misses.none() ? 1 : -1;
    }
  }
  if (is_missed && clean_majority > 0 &&
      (judged.misses.count() >= misses_of_a_fault || has_returned(lateness_, server, now))) {
    lateness_.find_late(server, now);
  }
}

void EdgeFitness::lose(const NodeId& server) {
  if (const auto found = servers_.find(server); found != servers_.end()) {
    found->second = {.misses = found->second.misses};
  }
  lateness_.lose(server);
}

void EdgeFitness::doubt_all() {
  for (auto& [id, server] : servers_) {
    server.shares_doubt = true;
  }
}

void EdgeFitness::suspect(const NodeId& server) {
  if (const auto found = servers_.find(server); found != servers_.end()) {
    found->second.is_suspected = true;
  }
}

void EdgeFitness::suspect_all(Role role) {
  for (auto& [id, server] : servers_) {
    server.is_suspected = server.is_suspected || server.role == role;
  }
}

std::vector<NodeId> EdgeFitness::tick(Instant now) {
  calls_per_s_ *= calls_kept_per_tick;
  if (now >= withdrawn_since_ + hold_) {
    held_percent_ = 0;
  }
  const bool is_slow = trouble() == Trouble::late;
  const bool is_out = is_slow && is_withdrawn(now);
  // While this proxy is slow, it runs one health probe at a time: more would overload it.
  bool is_busy = std::ranges::any_of(servers_, [](auto& each) { return each.second.is_on_trial; });
  std::vector<NodeId> due;
  for (auto& [id, server] : servers_) {
    server.shares_doubt = server.shares_doubt || has_returned(lateness_, id, now);
    // A slow edge or super-peer looks healthy once it gets no traffic, so keep probing super-peers.
    const bool lacks_browsers = server.role == Role::super_peer && (is_out || is_late(id, now));
    if ((server.is_suspected || lacks_browsers) && server.role != Role::none &&
        !server.is_on_trial && now >= server.trial_at && !(is_slow && is_busy)) {
      is_busy = server.is_on_trial = true;
      server.trial_at = now + trial_time;
      due.push_back(id);
    }
  }
  return due;
}

void EdgeFitness::tried(const NodeId& server, bool has_worked, Instant now) {
  const auto found = servers_.find(server);
  if (found == servers_.end() || !found->second.is_on_trial) {
    return;
  }
  auto& judged = found->second;
  if (!has_worked && !judged.has_failed) {
    suspect_all(judged.role);  // The failure may be on our side, so probe all servers of this role.
  }
  judged.is_on_trial = false;
  judged.is_suspected = judged.has_failed = !has_worked;
  // A successful probe enters the server's latency history only if it was slow. Probes are small,
  // so fast ones would hide the low bandwidth that the padded periodic polls reveal.
  const auto took = std::chrono::ceil<Millis>(now - (judged.trial_at - trial_time));
  if (has_worked && lateness_.is_delayed(server, took, round_trips_of_a_trial)) {
    note(server, true, now);
  }
}

void EdgeFitness::compare(const TroublesListed& listed, const NodeId& self, Instant now) {
  for (const auto& each : listed.edges) {
    if (each.edge == self && each.is_outdone && is_fault(trouble())) {
      withdraw(now);
    }
    // When an edge proxy reports a new fault, test for it here too: an idle proxy would miss it.
    if (!each.is_lasting && each.trouble == Trouble::no_directory) {
      suspect_all(Role::directory);
    } else if (!each.is_lasting && each.trouble == Trouble::few_super_peers) {
      suspect_all(Role::super_peer);
    } else if (!each.is_lasting && each.trouble == Trouble::late) {
      doubt_all();
    }
  }
  HEARTH_PROBE(is_withdrawn(now), "outlier: an edge leaves DNS");
}

void EdgeFitness::withdraw(Instant now) {
  if (!is_withdrawn(now)) {
    const bool relapses = now < withdrawn_until_ + 2 * hold_first;
    hold_ = relapses ? std::min(2 * hold_, hold_most) : hold_first;
    held_percent_ = trouble() == Trouble::late ? missed_percent() : 0;
    withdrawn_since_ = now;
  }
  withdrawn_until_ = now + withdrawn_for;
}

std::size_t EdgeFitness::working(Role role) const {
  return static_cast<std::size_t>(std::ranges::count_if(servers_, [role](const auto& each) {
    return each.second.role == role && !each.second.has_failed;
  }));
}

std::size_t EdgeFitness::missed_at(Role role, std::size_t rank) const {
  std::vector<std::size_t> misses;
  for (const auto& [id, server] : servers_) {
    if (server.role == role && !server.has_failed) {
      misses.push_back(server.misses.count());
    }
  }
  std::ranges::sort(misses);
  return percent_of(rank < misses.size() ? misses[rank] : requests_judged);
}

/// Rates the best directory, as any can answer, but the median super-peer, as homes use them all.
std::uint8_t EdgeFitness::missed_percent() const {
  const auto lookups = std::min<std::size_t>(missed_at(Role::directory, 0),
                                             knows_routes ? missed_without_directories : 100);
  const auto joins =
      super_peers_listed == 0 ? 0 : missed_at(Role::super_peer, (super_peers_listed - 1) / 2);
  return static_cast<std::uint8_t>(std::max({lookups, joins, held_percent_}));
}

Trouble EdgeFitness::trouble() const {
  if (missed_percent() < percent_of(misses_of_a_fault)) {
    return is_crowded ? Trouble::crowded : Trouble::none;
  }
  if (lateness_.are_all_delayed()) {
    return Trouble::late;
  }
  if (2 * working(Role::super_peer) < super_peers_listed) {
    return Trouble::few_super_peers;
  }
  return working(Role::directory) == 0 ? Trouble::no_directory : Trouble::late;
}

bool EdgeFitness::is_in_doubt(const NodeId& server) const {
  const auto found = servers_.find(server);
  return found != servers_.end() && (found->second.shares_doubt || found->second.misses.any());
}

bool EdgeFitness::is_avoided(const NodeId& server, Instant now) const {
  const auto found = servers_.find(server);
  return is_late(server, now) || (found != servers_.end() && found->second.has_failed);
}

}  // namespace hearth::edge
