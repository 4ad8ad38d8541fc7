#include "sim/run/operator_watch.hpp"

#include "actors/directory/directory_machine.hpp"
#include "actors/relay/relay_machine.hpp"
#include "sim/world/sim_edge.hpp"

#include <range/v3/view/concat.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <sstream>

namespace hearth::sim {
namespace {

using ServerState = drill::ServerSample::State;

constexpr Millis look_period{1000};
/// A finding that is back so soon has not ended.
constexpr Millis finding_gap_max{3000};
/// As `HealthMonitor::settle_time`.
constexpr Millis finding_least{3000};

/// A finding stays the same while only its counts change.
std::string deduplication_key(health::Check check, const std::string& text) {
  std::string key(health::info_of(check).name);
  std::istringstream words(text);
  for (std::string word; words >> word;) {
    key += word.find_first_not_of("0123456789.,") == std::string::npos ? "" : word;
  }
  return key;
}

std::string without_groups(const std::string& text) {
  return text.starts_with("group ") ? text.substr(text.find(": ") + 2) : text;
}

void replace_every(std::string& text, const std::string& old, const std::string& fresh) {
  for (auto at = text.find(old); at != std::string::npos; at = text.find(old, at + fresh.size())) {
    text.replace(at, old.size(), fresh);
  }
}

}  // namespace

/// A drill's reader knows the servers by their names, not by their ids.
std::string OperatorWatch::with_names(std::string text) const {
  for (const auto& [label, server] : servers_by_label_) {
    const auto name =
        to_text(server->id()).starts_with(label) ? server->name() : "the former " + server->name();
    const auto listed = fmt::format("{} ({})", server->spec().region, label);
    replace_every(text, fmt::format("{} {}", name_of(server->spec().role), listed), name);
    replace_every(text, listed, name);
    replace_every(text, fmt::format("a former server ({})", label), name);
    replace_every(text, "the edge " + label, name);
  }
  return text;
}

std::string OperatorWatch::first_named_in(const std::string& text) const {
  auto first = std::string::npos;
  std::string name;
  for (const auto& [label, server] : servers_by_label_) {
    if (const auto at = text.find(label); at < first) {
      first = at;
      name = server->name();
    }
  }
  return name;
}

void OperatorWatch::note(const health::Finding& finding, const std::string& server, Millis now) {
  const auto text = without_groups(finding.text);
  const auto [newest, is_new] = newest_by_key_.try_emplace(
      {server, deduplication_key(finding.check, text)}, findings_.size());
  if (is_new || now - findings_[newest->second].end > finding_gap_max) {
    newest->second = findings_.size();
    findings_.push_back({finding.check, with_names(text), {}, now, now, first_named_in(text)});
    findings_.back().servers.resize(server.empty() ? 0 : 1, server);
  }
  findings_[newest->second].end = now + look_period;
}

void OperatorWatch::sample(SimNode& server, ServerState state, Millis now) {
  drill::ServerSample seen{.server = server.name(),
                           .state = state,
                           .is_out_of_dns = scene_.out_of_dns.contains(&server)};
  if (state == ServerState::down) {
    // It tells nothing.
  } else if (const auto* relay = server.machine<relay::RelayMachine>()) {
    const auto counts = relay->counts();
    seen.homes = counts.homes;
    seen.streams = counts.streams;
  } else if (const auto* front = server.machine<directory::DirectoryMachine>()) {
    for (std::uint32_t group = 0; group < scene_.world().groups(); ++group) {
      seen.leads += front->leader_of(GroupId{group}) == server.id() ? 1U : 0U;
    }
  } else if (const auto* edge = server.edge()) {
    seen.streams = edge->counts().pairs;
  }
  if (std::exchange(last_samples_[&server], seen) != seen) {
    seen.at = now;
    samples_.push_back(std::move(seen));
  }
}

void OperatorWatch::look(Millis now) {
  auto& world = scene_.world();
  auto servers =
      ranges::views::concat(world.nodes(drill::Role::directory),
                            world.nodes(drill::Role::super_peer), world.nodes(drill::Role::edge));
  for (const auto* server : servers) {
    servers_by_label_.try_emplace(to_text(server->id()).substr(0, 8), server);
  }
  std::map<std::string, bool> answers_by_region;
  const bool is_scraped = takes_scrapes_ && scrapes_.is_due(now);
  if (is_scraped) {
    scrapes_.begin();
  }
  for (auto* server : servers) {
    const bool answers = tools_.answers(*server);
    const auto checks = answers ? tools_.check_server(*server) : HealthChecks();
    const auto found = health::findings_in(checks);
    for (const auto& finding : found) {
      note(finding, server->name(), now);
    }
    if (!answers) {
      note({health::Check::up, tools_.why_silent(*server)}, server->name(), now);
    } else if (is_scraped) {
      tools_.scrape(*server, checks, scrapes_);
    }
    if (server->spec().role != drill::Role::edge) {
      answers_by_region[server->spec().region] |= answers;
    }
    const auto state = found.empty() ? ServerState::up : ServerState::troubled;
    sample(*server, answers ? state : ServerState::down, now);
  }
  for (const auto& [region, answers] : answers_by_region) {
    if (!answers) {
      note({health::Check::region, "no directory or super-peer answers"}, "region " + region, now);
    }
  }
  for (const auto& finding : tools_.check_cluster()) {
    note(finding, {}, now);
  }
}

std::vector<drill::Finding> OperatorWatch::findings() const {
  std::vector<drill::Finding> joined;
  std::map<std::string, std::size_t> newest_by_key;
  for (const auto& finding : findings_) {
    if (finding.end - finding.begin < finding_least) {
      continue;
    }
    const auto [newest, is_new] =
        newest_by_key.try_emplace(deduplication_key(finding.check, finding.text), joined.size());
    if (is_new || finding.servers.empty() ||
        finding.begin - joined[newest->second].begin > finding_gap_max) {
      newest->second = joined.size();
      joined.push_back(finding);
    } else {
      auto& same = joined[newest->second];
      same.servers.push_back(finding.servers.front());
      same.end = std::max(same.end, finding.end);
    }
  }
  return joined;
}

}  // namespace hearth::sim
