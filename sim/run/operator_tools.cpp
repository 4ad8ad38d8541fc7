#include "sim/run/operator_tools.hpp"

#include "actors/directory/directory_machine.hpp"
#include "actors/health/server_checks.hpp"
#include "actors/health/service_findings.hpp"
#include "actors/relay/relay_machine.hpp"
#include "sim/world/sim_edge.hpp"
#include "sim/world/sim_store.hpp"

#include <range/v3/view/concat.hpp>

#include <algorithm>
#include <fmt/format.h>

namespace hearth::sim {
namespace {

/// As `disk_room_of` has it for a disk of a server's size.
constexpr std::uint64_t disk_bytes_wanted = std::uint64_t{64} << 20U;

Role role_on_links(const SimNode& server) {
  switch (server.spec().role) {
    case drill::Role::directory: return Role::directory;
    case drill::Role::super_peer: return Role::super_peer;
    default: return Role::client;
  }
}

void add_texts(std::vector<health::Finding>& found, const std::string& check,
               const std::vector<std::string>& texts) {
  for (const auto& text : texts) {
    found.push_back({check, text});
  }
}

}  // namespace

bool OperatorTools::answers(const SimNode& server) const {
  return server.up() && std::ranges::any_of(world_.nodes(), [&](const auto& other) {
           return other.get() != &server &&
                  world_.network().is_way_open(server.host(), other->host());
         });
}

/// The runbook sends the operator to the log, whose last line says why a process has ended.
std::string OperatorTools::why_silent(const SimNode& server) const {
  constexpr Millis longest_restart_pause{10'000};
  const auto& failures = world_.failures();
  const auto last = std::find_if(failures.rbegin(), failures.rend(),
                                 [&](const auto& each) { return each.node == server.name(); });
  if (server.up() || last == failures.rend() || scene_.now() - last->at > longest_restart_pause) {
    return "no answer at the admin port: read the log, and restart the process";
  }
  const auto& detail = last->why.detail;
  return fmt::format("the process keeps stopping, and its log says: {}: {}",
                     hearth::name_of(last->why.code), detail.substr(0, detail.find(". ")));
}

HealthChecks OperatorTools::role_checks(SimNode& server) {
  auto& trends = trends_[&server];
  trends = trends.life == server.lives() ? trends : Trends{server.lives()};
  const auto now = scene_.now();
  if (auto* edge = server.edge()) {
    trends.requests.look(edge->routed(), edge->facts.failed, now);
    auto checks = health::edge_checks(edge->facts, now);
    checks.push_back(trends.requests.check());
    return checks;
  }
  const auto& link = server.link_counters();
  HealthChecks checks;
  if (const auto* relay = server.machine<relay::RelayMachine>()) {
    const auto counts = relay->counts();
    checks = health::relay_checks(counts, health::relay_load(counts, world_.limits().relay));
  } else if (const auto* service = server.service()) {
    trends.requests.look(link.served, link.failed, now);
    trends.homes.look(service->homes_online(), now);
    checks = {trends.requests.check(), trends.homes.check()};
  }
  trends.syncs.look(*server.commits(), 0, now);
  checks.push_back(trends.syncs.check());
  const auto sessions = static_cast<double>(world_.limits().link.sessions);
  checks.push_back(
      health::capacity_check("sessions", static_cast<double>(link.peers) / sessions, "sessions"));
  checks.push_back(
      health::overload_check(name_of(server.spec().role), now < link.overloaded_until.load()));
  return checks;
}

HealthChecks OperatorTools::storage_checks(SimNode& server) const {
  HealthChecks checks;
  if (const auto size = scene_.full_disks.find(&server); size != scene_.full_disks.end()) {
    const auto free = size->second - std::min(size->second, server.disk().used_bytes());
    if (free < disk_bytes_wanted) {
      checks.push_back({"disk", {health::full_disk_problem("its data folder", free)}});
    }
  }
  if (const auto& store = world_.store()) {
    for (const auto& spool : store->spools()) {
      if (spool.is_running && spool.name == server.name()) {
        checks.push_back(health::events_check(spool.status));
      }
    }
  }
  return checks;
}

std::vector<health::Finding> OperatorTools::check_server(SimNode& server) {
  if (!answers(server)) {
    return {{"up", why_silent(server)}};
  }
  const auto role = role_on_links(server);
  const auto& list = server.member().nodes;
  const auto& clock = server.compared_clock();
  const auto connected = server.link_counters().servers.load();
  const bool is_struck = role != Role::client && list.find(server.id()) == nullptr;
  std::vector<health::Finding> found;
  for (const auto& checks :
       {health::link_checks({role, list, *connected, clock.now(), clock.ahead(), is_struck}),
        role_checks(server), storage_checks(server)}) {
    for (const auto& check : checks) {
      add_texts(found, check.name, check.problems);
    }
  }
  return found;
}

std::vector<replication::ClusterSurvey> OperatorTools::survey_from(const SimNode& viewer) const {
  const auto connected = viewer.link_counters().servers.load();
  const auto is_heard = [&](const SimNode* other) {
    return other == &viewer || (other != nullptr && connected->contains(other->id()) &&
                                world_.network().is_way_open(viewer.host(), other->host()));
  };
  std::vector<replication::ClusterSurvey> surveys(world_.groups());
  for (const auto& [id, region] : replication::listed_directories(viewer.member().nodes)) {
    const auto* other = world_.find(id);
    const bool is_there = is_heard(other) && other->id() == id;
    for (std::uint32_t group = 0; group < world_.groups(); ++group) {
      surveys[group].self = viewer.id();
      surveys[group].directories.push_back(
          {id, region, is_there ? other->describe(GroupId{group}) : std::nullopt});
    }
  }
  return surveys;
}

std::map<NodeId, health::ServerTroubles> OperatorTools::roll_call() const {
  std::map<NodeId, health::ServerTroubles> told;
  const auto now = scene_.now();
  for (const auto* server : ranges::views::concat(world_.nodes(drill::Role::directory),
                                                  world_.nodes(drill::Role::super_peer))) {
    const auto* relay = server->machine<relay::RelayMachine>();
    const auto* front = server->machine<directory::DirectoryMachine>();
    if ((relay != nullptr || front != nullptr) && answers(*server)) {
      // Each server's own check already tells of its overload.
      told[server->id()] = {role_on_links(*server), false,
                            (relay != nullptr ? relay->edges() : front->edges()).troubles(now)};
    }
  }
  return told;
}

std::vector<health::Finding> OperatorTools::check_cluster() const {
  const auto& directories = world_.nodes(drill::Role::directory);
  const auto first =
      std::ranges::find_if(directories, [this](const auto* each) { return answers(*each); });
  if (first == directories.end()) {
    return {};
  }
  const auto& viewer = **first;
  const auto surveys = survey_from(viewer);
  health::ClusterHealth groups;
  std::ranges::transform(surveys, std::back_inserter(groups), replication::health_of);
  auto found = health::group_findings(groups);
  std::ranges::move(health::trouble_findings(roll_call(), viewer.member().nodes),
                    std::back_inserter(found));
  const auto name = [this](const NodeId& id) { return scene_.name_of(id); };
  add_texts(found, "service", health::service_findings(viewer.service()->state(), name).problems);
  if (const auto& last = scene_.last_export; last && !last->failure.empty()) {
    add_texts(found, "export", health::export_warnings(last, viewer.compared_clock().now()));
  }
  return found;
}

}  // namespace hearth::sim
