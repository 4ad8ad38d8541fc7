#include "actors/edge/edge_fitness.hpp"

#include "messages/base/probe.hpp"

#include <algorithm>

namespace hearth::edge {

void EdgeFitness::timed(const NodeId& server, Role role, Millis took, Instant now) {
  servers_[server].role = role;
  lateness_.observe(server, took, now);
}

void EdgeFitness::lose(const NodeId& server) {
  servers_.erase(server);
  lateness_.lose(server);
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

std::vector<NodeId> EdgeFitness::take_trials(Instant now) {
  std::vector<NodeId> due;
  for (auto& [id, server] : servers_) {
    if (server.is_suspected && !server.is_on_trial && now >= server.trial_at) {
      server.is_on_trial = true;
      server.trial_at = now + trial_time;
      due.push_back(id);
    }
  }
  return due;
}

void EdgeFitness::tried(const NodeId& server, bool has_worked) {
  const auto found = servers_.find(server);
  if (found == servers_.end()) {
    return;
  }
  auto& judged = found->second;
  if (!has_worked && !judged.has_failed) {
    suspect_all(judged.role);  // The fault may be this edge's.
  }
  judged.is_on_trial = false;
  judged.is_suspected = judged.has_failed = !has_worked;
}

void EdgeFitness::compare(const TroublesListed& listed, const NodeId& self, Instant now) {
  for (const auto& each : listed.edges) {
    if (each.edge == self && each.is_outdone && is_fault(trouble())) {
      withdrawn_until_ = now + withdrawn_for;
    }
    // An edge without browsers has not noticed yet whether it shares the fault.
    if (!each.is_lasting && each.trouble == Trouble::no_directory) {
      suspect_all(Role::directory);
    } else if (!each.is_lasting && each.trouble == Trouble::few_super_peers) {
      suspect_all(Role::super_peer);
    }
  }
  HEARTH_PROBE(is_withdrawn(now), "outlier: an edge leaves DNS");
}

std::size_t EdgeFitness::working(Role role) const {
  return static_cast<std::size_t>(std::ranges::count_if(servers_, [role](const auto& each) {
    return each.second.role == role && !each.second.has_failed;
  }));
}

Trouble EdgeFitness::trouble() const {
  if (lateness_.are_all_delayed()) {
    return Trouble::late;
  }
  if (2 * working(Role::super_peer) < super_peers_listed) {
    return Trouble::few_super_peers;
  }
  if (working(Role::directory) == 0) {
    return Trouble::no_directory;
  }
  return is_crowded ? Trouble::crowded : Trouble::none;
}

bool EdgeFitness::is_avoided(const NodeId& server, Instant now) const {
  const auto found = servers_.find(server);
  return is_late(server, now) || (found != servers_.end() && found->second.has_failed);
}

}  // namespace hearth::edge
