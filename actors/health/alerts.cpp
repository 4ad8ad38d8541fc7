#include "actors/health/alerts.hpp"

#include "actors/health/embedded_files.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace hearth::health {
namespace {

constexpr std::string_view any_check = "HearthCheckFailing";
constexpr std::array check_table{
    CheckInfo{Check::region, "region", "HearthRegionDown", "hearth_build_info"},
    CheckInfo{Check::node_list, "node_list", "HearthNodeListExpiring"},
    CheckInfo{Check::disk, "disk", any_check},
    CheckInfo{Check::syncs, "syncs", any_check},
    CheckInfo{Check::clock, "clock", "HearthClockOff", "hearth_clock_ahead_seconds"},
    CheckInfo{Check::service, "service", ""},
    CheckInfo{Check::drained, "drained", "HearthNoSuperPeer", "hearth_relay_draining"},
    CheckInfo{Check::restarts, "restarts", "HearthRestarting", "process_start_time_seconds"},
    CheckInfo{Check::up, "up", "HearthServerDown", "up"},
    CheckInfo{Check::overload, "overload", "HearthOverloaded"},
    CheckInfo{Check::capacity, "capacity", any_check},
    CheckInfo{Check::sessions, "sessions", any_check},
    CheckInfo{Check::late, "late", "HearthServerLate", "hearth_edge_servers_late"},
    CheckInfo{Check::line, "line", any_check},
    CheckInfo{Check::withdrawn, "withdrawn", "HearthEdgeWithdrawn", "hearth_edge_withdrawn"},
    CheckInfo{Check::quorum, "quorum", "HearthQuorumLost", "hearth_raft_groups_with_quorum"},
    CheckInfo{Check::super_peers, "super_peers", any_check},
    CheckInfo{Check::serving, "serving", any_check},
    CheckInfo{Check::homes, "homes", any_check},
    CheckInfo{Check::replicas, "replicas", any_check},
    CheckInfo{Check::directory, "directory", any_check},
    CheckInfo{Check::events, "events", "HearthStoreFailing", "hearth_events_store_up"},
    CheckInfo{Check::export_failed, "export", "HearthExportFailing", "hearth_export_failed"},
    CheckInfo{Check::export_old, "export", "HearthExportOld", "hearth_export_success"},
    CheckInfo{Check::requests, "requests", "HearthPeopleNotServed", "hearth_requests_in_time"},
    CheckInfo{Check::other, "other", any_check}};
static_assert(check_table.size() == static_cast<std::size_t>(Check::other) + 1 &&
              std::ranges::is_sorted(check_table, {}, &CheckInfo::check));

}  // namespace

std::span<const CheckInfo> known_checks() {
  return check_table;
}

const CheckInfo& info_of(Check check) {
  return check_table.at(static_cast<std::size_t>(check));
}

Check check_named(std::string_view name) {
  const auto* found = std::ranges::find(check_table, name, &CheckInfo::name);
  return found == check_table.end() ? Check::other : found->check;
}

std::string runbook_of(std::string_view alert) {
  const auto heading = fmt::format("\n## {}\n\n", alert);
  const auto runbook_page = embedded_file("alerts.md");
  const auto begin = runbook_page.find(heading);
  if (begin == std::string_view::npos) {
    return {};
  }
  auto rest = runbook_page.substr(begin + heading.size());
  rest = rest.substr(0, rest.find("\n## "));
  std::string text(rest.substr(0, rest.find_last_not_of('\n') + 1));
  for (auto link = text.find("]("); link != std::string::npos; link = text.find("](")) {
    text.erase(link, text.find(')', link) + 1 - link);
  }
  std::erase_if(text, [](char each) { return each == '[' || each == '*'; });
  std::ranges::replace(text, '\n', ' ');
  return text;
}

}  // namespace hearth::health
