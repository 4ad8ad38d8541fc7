#pragma once

#include "nodes/common/health/health_monitor.hpp"
#include "nodes/home/local/activity.hpp"
#include "nodes/home/roles/home_node.hpp"
#include "storage/event_log.hpp"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace hearth::cli {

/// CheckFunction is a health source that only has checks.
class CheckFunction final : public HealthSource {
 public:
  explicit CheckFunction(std::function<HealthChecks()> checks) : checks_(std::move(checks)) {}
  [[nodiscard]] HealthChecks checks() const override { return checks_(); }
  void publish(Metrics& /*metrics*/) const override {}

 private:
  std::function<HealthChecks()> checks_;
};

/// HomeWatch looks at a home every second, on its loop. It ends the plays that are over, and tells
/// the observer of new problems and of the routes whose answers have changed. Create and destroy it
/// while the loop does not run.
class HomeWatch final {
 public:
  /// They must outlive the watch.
  struct Parts {
    NodeId home;
    http::EventLoop& loop;
    const storage::EventLog& log;
    home::Activity& activity;
    const HealthMonitor& health;
    const dlna::PermanentServer& dlna;
    const HomeObserver& observer;
  };

  explicit HomeWatch(const Parts& parts);
  HomeWatch(const HomeWatch&) = delete;
  HomeWatch& operator=(const HomeWatch&) = delete;
  ~HomeWatch() = default;

 private:
  void look();
  void look_at_health();
  void look_for_family() const;
  [[nodiscard]] bool take_new_grants();

  Parts parts_;
  std::vector<home::Activity::Play> plays_;
  storage::BatchNumber batch_ = 0;
  storage::Sequence grants_ = 0;  ///< The last record of the access stream at `batch_`.
  /// By check. One that has passed since stays, so that `warnings_` sees it recover.
  std::map<std::string, std::vector<std::string>> problems_;
  HealthMonitor warnings_;  ///< Holds back the problems that pass within seconds.
  std::shared_ptr<void> timer_;
};

/// Adds /api/v1/homes/{home}/activity. `activity` must outlive the router's last request.
void add_activity_route(http::Router& router, const NodeId& home, const home::Activity& activity);

}  // namespace hearth::cli
