#include "sim/run/load_watch.hpp"

#include "actors/home/home_machine.hpp"
#include "actors/relay/relay_machine.hpp"
#include "sim/run/browser_workload.hpp"
#include "sim/world/sim_edge.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace hearth::sim {

/// Both ends have to hold an attachment: a dormant home notices a super-peer's death late.
std::size_t homes_short_of(std::size_t wanted, Scene& scene) {
  auto& world = scene.world();
  const auto& super_peers = world.nodes(drill::Role::super_peer);
  std::map<NodeId, const relay::RelayMachine*> running;
  for (const auto* node : super_peers) {
    if (const auto* machine = node->machine<relay::RelayMachine>()) {
      running.emplace(node->id(), machine);
    }
  }
  const auto is_short = [&](const SimNode* home) {
    const auto* machine = home->machine<home::HomeMachine>();
    if (machine == nullptr) {
      return false;
    }
    const auto held = std::ranges::count_if(machine->attachments(), [&](const auto& attachment) {
      const auto found = running.find(attachment.first);
      return found != running.end() && found->second->homes().contains(home->id());
    });
    return std::cmp_less(held, std::min(wanted, super_peers.size())) &&
           !scene.is_closing_asked(home->id());
  };
  return static_cast<std::size_t>(std::ranges::count_if(world.nodes(drill::Role::home), is_short));
}

LoadWatch::LoadWatch(Record& record) : record_(record), scene_(record.scene()) {
  for (const auto role : {drill::Role::directory, drill::Role::super_peer, drill::Role::edge}) {
    work_.push_back({{role, {}}, work_so_far(role)});
  }
  for (const auto role : {drill::Role::directory, drill::Role::super_peer}) {
    for (const auto* server : scene_.world().nodes(role)) {
      seen_.emplace(server, handshakes_of(*server));
    }
  }
}

LoadWatch::Handshakes LoadWatch::handshakes_of(const SimNode& server) {
  const auto& counters = server.link_counters();
  return {counters.of(link::LinkCount::proven),
          counters.of(link::Rejection::crowded) + counters.of(link::Rejection::strangers)};
}

void LoadWatch::look() {
  const auto raise = [](std::uint64_t& peak, std::uint64_t value) { peak = std::max(peak, value); };
  for (auto& [server, seen] : seen_) {
    const auto before = std::exchange(seen, handshakes_of(*server));
    raise(peak_.handshakes_per_s, seen.completed - before.completed);
    peak_.refused_handshakes += seen.refused - before.refused;
    if (const auto* super_peer = server->machine<relay::RelayMachine>()) {
      const auto counts = super_peer->counts();
      raise(peak_.homes, counts.homes);
      raise(peak_.clients, counts.clients);
      raise(peak_.streams, counts.streams);
    }
  }
  // The times count from the drill's beginning, which a leap in time moves.
  const auto now = std::chrono::duration_cast<Millis>(scene_.now() - scene_.zero);
  look_at_work(now);
  look_at_standbys(now);
}

drill::WorkSample LoadWatch::work_so_far(drill::Role role) const {
  const bool is_edge = role == drill::Role::edge;
  auto& world = scene_.world();
  drill::WorkSample total;
  for (const auto* server : world.nodes(role)) {
    auto& calls = world.network().backlog_of(server->host()).calls;
    total.offered += calls[is_edge ? edge_port : control_port];
    total.useful += server->link_counters().of(link::LinkCount::proven);
  }
  if (is_edge) {
    const auto routed = record_.counters().find(browsers_routed_counter);
    total.useful = routed == record_.counters().end() ? 0 : routed->second;
  }
  return total;
}

/// A link also counts the few handshakes of its own calls to other servers, which nobody offered.
void LoadWatch::look_at_work(Millis now) {
  for (auto& [series, seen, unfinished] : work_) {
    const auto before = std::exchange(seen, work_so_far(series.role));
    const auto offered = seen.offered - before.offered;
    const auto useful = std::min(seen.useful - before.useful, unfinished + offered);
    unfinished = unfinished + offered - useful;
    series.samples.push_back({now, offered, useful});
  }
}

std::vector<drill::WorkSeries> LoadWatch::work() const {
  std::vector<drill::WorkSeries> called;
  for (const auto& each : work_) {
    if (std::ranges::any_of(each.series.samples, [](const auto& one) { return one.offered > 0; })) {
      called.push_back(each.series);
    }
  }
  return called;
}

void LoadWatch::look_at_standbys(Millis now) {
  const std::uint64_t short_homes = homes_short_of(2, scene_);
  peak_.homes_without_standby = std::max(peak_.homes_without_standby, short_homes);
  if (short_homes > 0) {
    short_since_ = short_since_.value_or(looked_at_);
  } else if (const auto since = std::exchange(short_since_, std::nullopt)) {
    longest_short_ = std::max(longest_short_, now - *since);
  }
  looked_at_ = now;
}

drill::ServerLoad LoadWatch::peak() const {
  auto load = peak_;
  load.standby_restored_after = short_since_ ? std::nullopt : std::optional(longest_short_);
  return load;
}

}  // namespace hearth::sim
