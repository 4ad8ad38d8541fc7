#include "sim/run/operator_tools.hpp"

#include "actors/directory/directory_machine.hpp"
#include "actors/health/metric_names.hpp"
#include "actors/health/server_checks.hpp"
#include "actors/health/service_findings.hpp"
#include "actors/relay/relay_machine.hpp"
#include "sim/world/sim_edge.hpp"
#include "sim/world/sim_store.hpp"

#include <range/v3/view/concat.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <utility>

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

void add_texts(std::vector<health::Finding>& found, health::Check check,
               const std::vector<std::string>& texts) {
  for (const auto& text : texts) {
    found.push_back({check, text});
  }
}

void scrape_requests(const std::string& server, const Durations& served, std::uint64_t failed,
                     Scrapes& scrapes) {
  const std::string histogram = health::metric::request_durations;
  double count = 0;
  for (std::size_t i = 0; i < served.buckets.size(); ++i) {
    count += static_cast<double>(served.buckets.at(i));
    if (i < Durations::bounds.size()) {
      scrapes.add(server, histogram + "_bucket", count,
                  fmt::format(R"(,le="{}")", Durations::bounds.at(i)));
    }
  }
  scrapes.add(server, histogram + "_count", count);
  scrapes.add(server, health::metric::request_failures, static_cast<double>(failed));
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

HealthCheck OperatorTools::check_restarts(const SimNode& server) {
  auto& starts = starts_[&server];
  if (std::exchange(starts.lives, server.lives()) != server.lives() || starts.times.empty()) {
    starts.times.push_back(scene_.now());
  }
  if (starts.times.size() > health::starts_judged) {
    starts.times.erase(starts.times.begin());
  }
  std::vector<Millis> ages;
  ages.reserve(starts.times.size());
  for (const auto time : starts.times) {
    ages.push_back(std::chrono::duration_cast<Millis>(scene_.now() - time));
  }
  return health::restart_check(ages);
}

HealthChecks OperatorTools::role_checks(SimNode& server) {
  const auto now = scene_.now();
  if (auto* edge = server.edge()) {
    edge->facts.look(edge->routed(), now);
    return health::edge_checks(edge->facts, now);
  }
  auto life = lives_.find(&server);
  if (life == lives_.end() || life->second.number != server.lives()) {
    const health::LoadChecks fresh(role_on_links(server));
    life = lives_.insert_or_assign(&server, Life{server.lives(), fresh}).first;
  }
  const auto* relay = server.machine<relay::RelayMachine>();
  const auto* service = relay == nullptr ? server.service() : nullptr;
  auto& load = life->second.checks;
  const auto& link = server.link_counters();
  const auto& log = *server.log_door();
  load.look({link.served, link.failed, log.commits, link.overloaded_until, link.peers,
             world_.limits().link.sessions, service == nullptr ? 0 : service->homes_online(),
             health::has_hanging_sync(log, now)},
            now);
  auto checks = load.checks();
  if (relay != nullptr) {
    const auto counts = relay->counts();
    std::ranges::move(
        health::relay_checks(counts, health::relay_load(counts, world_.limits().relay)),
        std::back_inserter(checks));
  }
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

HealthChecks OperatorTools::check_server(SimNode& server) {
  const auto role = role_on_links(server);
  const auto& list = server.member().nodes;
  const auto& clock = server.compared_clock();
  const auto connected = server.link_counters().servers.load();
  const bool is_struck = role != Role::client && list.find(server.id()) == nullptr;
  auto checks =
      health::link_checks({role, list, *connected, clock.now(), clock.ahead(), is_struck});
  std::ranges::move(role_checks(server), std::back_inserter(checks));
  std::ranges::move(storage_checks(server), std::back_inserter(checks));
  checks.push_back(check_restarts(server));
  return checks;
}

void OperatorTools::scrape(SimNode& server, const HealthChecks& checks, Scrapes& scrapes) const {
  namespace metric = health::metric;
  const auto add = [&](const char* name, auto value, const std::string& labels = {}) {
    scrapes.add(server.name(), name, static_cast<double>(value), labels);
  };
  add(metric::build_info, 1,
      fmt::format(R"(,role="{}",region="{}")", name_of(server.spec().role), server.spec().region));
  add("process_start_time_seconds",
      starts_.at(&server).times.back().time_since_epoch() / std::chrono::seconds(1));
  for (const auto& check : checks) {
    add(metric::check_ok, check.problems.empty(), fmt::format(R"(,check="{}")", check.name));
  }
  const auto& link = server.link_counters();
  const auto connected = link.servers.load();
  for (const auto role : {Role::directory, Role::super_peer}) {
    add(metric::servers_connected,
        std::ranges::count(*connected, role, [](const auto& each) { return each.second; }),
        fmt::format(R"(,role="{}")", name_of(role)));
  }
  if (auto* edge = server.edge()) {
    scrape_requests(server.name(), edge->routed(), edge->facts.failed, scrapes);
    add(metric::edge_late, edge->facts.is_late());
  } else if (const auto* relay = server.machine<relay::RelayMachine>()) {
    add(metric::draining, relay->is_draining());
    add("hearth_clock_ahead_seconds", server.compared_clock().ahead() / std::chrono::seconds(1));
    add(metric::relay_homes, relay->counts().homes);
    add(metric::link_rejected, link.of(link::Rejection::silent), R"(,reason="silent")");
  } else if (server.spec().role == drill::Role::directory) {
    scrape_requests(server.name(), link.served, link.failed, scrapes);
    add(metric::groups, world_.groups());
    add(metric::groups_with_quorum,
        std::ranges::count_if(survey_from(server), [](const auto& each) {
          return replication::health_of(each).has_quorum();
        }));
  }
  if (const auto& store = world_.store()) {
    for (const auto& spool : store->spools()) {
      if (spool.is_running && spool.name == server.name()) {
        add(metric::events_refused, spool.status.refused);
      }
    }
  }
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
  add_texts(found, health::Check::service,
            health::service_findings(viewer.service()->state(), name).problems);
  std::map<NodeId, bool> is_drained;
  for (const auto* server : world_.nodes(drill::Role::super_peer)) {
    if (const auto* relay = server->machine<relay::RelayMachine>();
        relay != nullptr && answers(*server)) {
      is_drained[server->id()] = relay->is_draining();
    }
  }
  add_texts(found, health::Check::drained,
            health::drain_findings(is_drained, viewer.member().nodes).problems);
  if (const auto& last = scene_.last_export; last && !last->failure.empty()) {
    add_texts(found, health::Check::export_failed,
              health::export_warnings(last, viewer.compared_clock().now()));
  }
  return found;
}

}  // namespace hearth::sim
