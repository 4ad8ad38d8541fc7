#include "actors/health/server_checks.hpp"

#include "actors/health/node_list_expiry.hpp"
#include "actors/link/link_self.hpp"
#include "actors/runtime/peer_clocks.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::health {
namespace {

bool has_role(const std::map<NodeId, Role>& servers, Role role) {
  return std::ranges::any_of(servers, [role](const auto& each) { return each.second == role; });
}

/// Every super-peer keeps a session with every directory, so a directory sees which are missing.
HealthCheck check_super_peers(const LinkFacts& facts) {
  HealthCheck check{"super_peers"};
  for (const auto& node : facts.list.nodes) {
    if (node.role == Role::super_peer && !facts.servers.contains(node.id())) {
      check.problems.push_back(
          fmt::format("super-peer {} ({:.8}) does not answer: start it, check that it can reach "
                      "the directories, or remove it from the node list",
                      node.region, to_text(node.id())));
    }
  }
  if (!check.problems.empty() && !has_role(facts.servers, Role::super_peer)) {
    check.problems.emplace_back("no super-peer is connected, so nothing plays until one is back");
  }
  return check;
}

HealthCheck check_directory(const LinkFacts& facts) {
  HealthCheck check{"directory"};
  if (!has_role(facts.servers, Role::directory) && !facts.needs_no_directory) {
    check.problems.emplace_back(
        "no directory is connected, so devices cannot find homes: check the network and that the "
        "server runs; `hearth doctor` tests each step");
  }
  return check;
}

HealthCheck check_versions(const LinkFacts& facts) {
  // A server that runs is tried again every few seconds, so after this time it is gone or unused.
  constexpr Millis shown_for{60'000};
  HealthCheck check{"version"};
  for (const auto& [id, server] : facts.outdated) {
    if (facts.now - server.rejected_at < shown_for) {
      check.problems.push_back(outdated_problem(server, facts.list));
    }
  }
  return check;
}

std::string_view store_remedy(ErrorCode error) {
  switch (error) {
    case ErrorCode::not_allowed: return "it refuses the credentials: check the key and its rights";
    case ErrorCode::not_readable: return "it cannot be opened: check `store.location`";
    case ErrorCode::disk_full: return "it is full: make room, or lower `events.retention`";
    default: return "it is down or slow: check the store and the network to it";
  }
}

HealthCheck overload_check(std::string_view role, bool is_overloaded) {
  HealthCheck check{"overload"};
  if (is_overloaded) {
    check.problems.push_back(fmt::format("this {} is overloaded, and sends callers away: {}", role,
                                         overload_remedy(role)));
  }
  return check;
}

HealthCheck capacity_check(const char* name, double share, std::string_view limit) {
  HealthCheck check{name};
  if (share >= crowded_share) {
    check.problems.push_back(
        fmt::format("this server is near its limit on {}, beyond which it turns people away: add "
                    "another of its role, or give it more memory and descriptors",
                    limit));
  }
  return check;
}

}  // namespace

HealthChecks link_checks(const LinkFacts& facts) {
  HealthCheck expiry{"node_list"};
  // Homes and gateways go by the time of the service, whatever their own clock says.
  const auto now = facts.now - (link::is_listed(facts.role) ? Millis{0} : facts.clock_ahead);
  if (auto warning = expiry_warning(facts.list, now)) {
    // If all clocks are equally wrong, a seemingly expired list is the only symptom, so say so.
    const bool may_be_the_clock = link::is_listed(facts.role) && now > facts.list.not_after;
    expiry.problems.push_back(
        *warning +
        (may_be_the_clock ? ". If that date is still to come, set the clock right" : ""));
  }
  if (facts.is_struck) {
    expiry.problems.emplace_back(
        "the newest node list omits this node: stop it, or have it admitted again");
    expiry.gates_readiness = true;
  }
  HealthChecks all{
      expiry, check_versions(facts),
      facts.role == Role::directory ? check_super_peers(facts) : check_directory(facts)};
  if (facts.role == Role::super_peer) {  // `group_findings` checks a directory's clock.
    auto& clock = all.emplace_back(HealthCheck{"clock"});
    if (is_clock_off(facts.clock_ahead)) {
      clock.problems.push_back(clock_problem(facts.clock_ahead));
    }
  }
  return all;
}

std::string outdated_problem(const link::OutdatedServer& server, const seal::NodeList& list) {
  const auto* listed = list.find(server.node);
  return fmt::format(
      "{}{} ({:.8}) runs Hearth 0.7 or older, and is refused: its operator must upgrade it",
      link::is_listed(server.role) ? name_of(server.role) : "edge",
      listed == nullptr ? "" : " " + listed->region, to_text(server.node));
}

std::string clock_problem(Millis ahead) {
  return fmt::format("this machine's clock {} those of the other nodes: set one of them right",
                     clock_error_text(ahead));
}

std::string overload_remedy(std::string_view role) {
  return fmt::format(
      "do not restart or drain it, which would bring more calls; if this lasts or recurs, give it "
      "more processor time, or add another {}",
      role);
}

void LoadChecks::look(const Facts& facts, Instant now) {
  session_load_ = static_cast<double>(facts.sessions) / static_cast<double>(facts.sessions_max);
  is_overloaded_ = now < facts.overloaded_until;
  syncs_.look(facts.syncs, 0, now);
  // A hung log write fails the check for a whole window, so repeated hangs do not make it flap.
  if (facts.does_sync_hang) {
    hang_shown_until_ = now + DelayTrend::window;
  }
  has_sync_hung_ = now < hang_shown_until_;
  requests_.look(facts.served, facts.failed, now);
  homes_.look(facts.homes_online, now);
}

HealthChecks LoadChecks::checks() const {
  auto syncs = syncs_.check();
  if (has_sync_hung_ && syncs.problems.empty()) {
    syncs.problems.emplace_back(
        "a write to the log has waited for over 3 s, and changes wait for it: look at the disk, "
        "and at what else uses it");
  }
  HealthChecks all{overload_check(name_of(role_), is_overloaded_),
                   capacity_check("sessions", session_load_, "sessions"), syncs};
  // Only a directory checks request latency and the number of online homes. At a super-peer, slow
  // homes would fail the latency check.
  if (role_ == Role::directory) {
    all.insert(all.end(), {requests_.check(), homes_.check()});
  }
  return all;
}

bool has_hanging_sync(const LogDoor& log, Instant now) {
  constexpr Millis hangs_after{3000};
  // Asking with a time 3 s in the past adds 3 s to the log's limit on the age of a pending write.
  return !log.open(now - hangs_after);
}

double relay_load(const relay::RelayCounts& counts, const relay::RelayLimits& limits) {
  const auto share = [](std::size_t used, std::size_t limit) {
    return limit == 0 ? 0 : static_cast<double>(used) / static_cast<double>(limit);
  };
  return std::max(share(counts.homes, limits.homes), share(counts.streams, limits.streams));
}

HealthChecks relay_checks(const relay::RelayCounts& counts, double load) {
  HealthCheck line{"line"};
  if (counts.is_ejected) {
    line.problems.emplace_back(
        "clients have found this super-peer slow, so it sends them elsewhere: check its line and "
        "its processor, and drain it until it is mended");
  }
  if (counts.hears_late) {
    line.problems.emplace_back(
        "this super-peer hears late from every directory: look for delay and packet loss on its "
        "line, and at its processor, or at the directories if they have findings of their own");
  }
  return {capacity_check("capacity", load, "homes, streams or bandwidth"), line};
}

/// Counts only the service's own failures, not an offline home or a source that exceeds its limit.
void EdgeFacts::on_refused(edge::Refusal why, Instant now) {
  constexpr Millis overload_shown_for{30'000};
  if (why == edge::Refusal::overloaded) {
    overloaded_until = now + overload_shown_for;
  }
  // No super-peer is usable. This includes an edge that has reached no server since it started.
  const bool has_no_way = std::ranges::none_of(
      status.regions, [](const auto& each) { return each.second.super_peers_open > 0; });
  // `home_unreachable` is the service's fault only if the edge cannot use the servers. An edge that
  // is merely slow still finds homes, so for it the error may just mean a made-up host name.
  const bool is_cut_off = has_no_way || (is_fault(status.trouble) && !is_late());
  if (why == edge::Refusal::overloaded ||
      (why == edge::Refusal::too_many && load >= crowded_share) ||
      (why == edge::Refusal::home_unreachable && is_cut_off)) {
    ++failed;
  }
}

HealthChecks edge_checks(const EdgeFacts& facts, Instant now) {
  const auto& status = facts.status;
  HealthCheck accepted{"super_peers", {}, true};
  // An edge that has left DNS must fail readiness too, as Kubernetes routes to every ready pod.
  HealthCheck serving{"serving", {}, status.is_withdrawn};
  if (status.is_refused) {
    accepted.problems.push_back(fmt::format("the servers refuse the permit: {}", permit_remedy));
  } else if (status.super_peers == 0) {
    accepted.problems.emplace_back(
        "no super-peer has accepted this edge, so no browser reaches its home: check that the "
        "servers run and are up to date, and that their names resolve and their ports can be "
        "reached from here");
  } else if (is_fault(status.trouble)) {
    serving.problems.push_back(fmt::format("this edge {}", trouble_text(status.trouble)));
  } else if (status.is_withdrawn) {
    serving.problems.emplace_back("this edge has recovered, and takes phones again within 10 s");
  }
  return {accepted, serving, overload_check("edge", now < facts.overloaded_until),
          capacity_check("capacity", facts.load, "connections"), facts.requests.check()};
}

std::string_view trouble_text(edge::Trouble trouble) {
  switch (trouble) {
    case edge::Trouble::crowded:
      return "is near its limit on connections: add another edge, or give it more memory and "
             "descriptors";
    case edge::Trouble::late:
      return "hears late from most servers: look at its network and its processor, or at the lines "
             "between the regions if other edges say the same";
    case edge::Trouble::no_directory:
      return "gets no answer from any directory: check its way to their ports";
    case edge::Trouble::few_super_peers:
      return "cannot use most super-peers: check its way to their control and data ports";
    default: return {};
  }
}

HealthCheck events_check(const events::SpoolStatus& status) {
  HealthCheck check{"events"};
  if (status.last_error != ErrorCode::none) {
    check.problems.push_back(
        fmt::format("events wait in the spool, because the store does not take them; {}",
                    store_remedy(status.last_error)));
  }
  if (status.is_refusing) {
    check.problems.emplace_back(
        "the spool is full, so new events are lost: repair the store, or raise "
        "`events.spool_size`");
  }
  return check;
}

std::string full_disk_problem(std::string_view folder, std::uint64_t free_bytes) {
  return fmt::format(
      "the disk of {} is almost full, with {} MiB free: make room, or the server will soon stop",
      folder, free_bytes >> 20U);
}

}  // namespace hearth::health
