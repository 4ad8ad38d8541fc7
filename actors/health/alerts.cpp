#include "actors/health/alerts.hpp"

#include "actors/health/embedded_files.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <fmt/format.h>

namespace hearth::health {
namespace {

using namespace std::chrono_literals;

constexpr std::string_view any_check = "HearthCheckFailing";
constexpr std::array alert_table{
    Alert{"region", "HearthRegionDown", 30s, "hearth_build_info"},
    Alert{"node_list", "HearthNodeListExpiring", 10min},
    Alert{"disk", any_check, 5min},
    Alert{"syncs", any_check, 5min},
    Alert{"clock", "HearthClockOff", 5min, "hearth_clock_ahead_seconds"},
    Alert{"service", ""},
    Alert{"up", "HearthServerDown", 2min, "up"},
    Alert{"overload", "HearthOverloaded", 2min},
    Alert{"capacity", any_check, 5min},
    Alert{"sessions", any_check, 5min},
    Alert{"late", "HearthServerLate", 5min, "hearth_edge_servers_late"},
    Alert{"line", any_check, 5min},
    Alert{"withdrawn", "HearthEdgeWithdrawn", 0s, "hearth_edge_withdrawn"},
    Alert{"quorum", "HearthQuorumLost", 30s, "hearth_raft_groups_with_quorum"},
    Alert{"super_peers", any_check, 5min},
    Alert{"serving", any_check, 5min},
    Alert{"homes", any_check, 5min},
    Alert{"replicas", any_check, 5min},
    Alert{"directory", any_check, 5min},
    Alert{"events", "HearthStoreFailing", 1min, "hearth_events_store_up"},
    Alert{"export", "HearthExportFailing", 20min, "hearth_export_failed"},
    Alert{"requests", "HearthPeopleNotServed", 2min, "hearth_requests_in_time"},
    Alert{"", any_check, 5min}};

}  // namespace

std::span<const Alert> alerts() {
  return alert_table;
}

const Alert& alert_of(std::string_view check) {
  return *std::find_if(alert_table.begin(), alert_table.end() - 1,
                       [check](const Alert& each) { return each.check == check; });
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
