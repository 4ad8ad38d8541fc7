#pragma once

#include "messages/base/ids.hpp"
#include "nodes/common/health/health_monitor.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/router.hpp"
#include "nodes/common/support/network/outside_port.hpp"

#include <filesystem>
#include <functional>
#include <string>

namespace hearth::backup {
class DailyBackup;
}
namespace hearth::dlna {
class PermanentServer;
}
namespace hearth::media {
class MediaSource;
}

namespace hearth::setup {

class HomeSetup;
class Upkeep;

/// RunningHome names the parts of a home that its owner looks after. They outlive the routes.
struct RunningHome {
  NodeId id;
  http::EventLoop& loop;
  media::MediaSource& library;
  backup::DailyBackup& backups;
  dlna::PermanentServer& dlna;
  const cli::HealthMonitor& health;  ///< Has the checks of its disk and its backups.
  const AskOutside& ask_outside;
  std::string token;  ///< The local one.
};

using RouteAdder = std::function<void(http::Router&)>;

/// Returns what adds /api/v1/manage to a router: to the local one, and to that of each login.
/// openapi.json says who may use each route. Destroy them all after the loop has stopped.
[[nodiscard]] RouteAdder manage_routes(const RunningHome& home, HomeSetup& setup, Upkeep& upkeep);

/// Adds only /api/v1/manage/health, for a home whose owner does not look after it.
void add_health_route(http::Router& router, const RunningHome& home,
                      const std::filesystem::path& data, Upkeep& upkeep);

}  // namespace hearth::setup
