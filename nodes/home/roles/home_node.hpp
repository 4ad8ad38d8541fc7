#pragma once

#include "actors/library/catalogue/scan_ports.hpp"
#include "messages/home/library_answer.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/router.hpp"
#include "nodes/common/support/program/stop_signals.hpp"
#include "nodes/home/backup/choice_limits.hpp"
#include "nodes/home/roles/home_settings.hpp"
#include "nodes/home/setup/manage_routes.hpp"

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli {

/// Where a running home serves its API and page.
struct HomeAddress {
  NodeId id;
  std::uint16_t port = 0;
  std::string url;
  std::string token;
  std::string login_link;
  std::string lan_origin;  ///< Where it listens in its own network. Empty: nowhere.
  std::uint16_t admin_port = 0;
  std::string vpn_origin = {};  ///< Where phones reach it through a VPN. Empty: nowhere.
  std::vector<std::string> missing_interfaces =
      {};  ///< Chosen for phones, but not up at the start.
};

inline constexpr const char* health_route = "/api/v1/manage/health";

/// HomeObserver hears what happens in a home, on the home's threads. No function may block.
struct HomeObserver {
  /// Called once, when the stored library is loaded and the API answers.
  std::function<void(const HomeAddress&)> serving = [](const HomeAddress&) {};
  /// Whether devices can reach the home through a relay. A value may be repeated.
  std::function<void(bool)> online = [](bool) {};
  /// Called when `backup::is_revoked` may have changed.
  std::function<void()> revoked = [] {};
  /// A problem that does not end the home: the name of its check, and its cause and remedy.
  std::function<void(const std::string& check, const std::string& text)> warning =
      [](const std::string&, const std::string&) {};
  /// Hears the path of a route whose answer has changed. Without it, `warning` hears of no health
  /// check, and `health_route` has only those that an owner can mend.
  std::function<void(const std::string& route)> changed;
  /// Called after each step of a scan. Leave it empty to spare the home that work.
  std::function<void(const home::ScanProgress&)> scan;
  /// Called only if `scan` is set, and after that has heard of the change.
  std::function<void(const home::LibraryNotice&)> library;
  /// Asked for the token that opens a first run from the home's network. Empty: none does. A home
  /// without this function also has no route that turns that network on.
  std::function<std::string()> setup_token;
  /// Called every second while the log is open only for reading and its disk has room again.
  std::function<void()> has_room = [] {};
  /// Hears the outcome of `HomeRunner::restart_from`, before the home starts again.
  std::function<void(const Result<std::vector<std::string>>&)> restored;
  /// Hears that the node must start again, because a choice had something that was withdrawn.
  std::function<void(const backup::NarrowedChoice&)> narrowed;
  /// Called between two nodes, when that or a restore has changed the runner's options.
  std::function<void()> reloaded = [] {};
  /// Called every second. See `SleepInhibitor::Report`.
  std::function<void(bool is_in_use, bool may_sleep)> use = [](bool, bool) {};
  /// Hears the media folders after each change.
  std::function<void(const std::vector<std::filesystem::path>&)> media = [](const auto&) {};
  /// Asked before a restart for a new program, which waits while this is true.
  std::function<bool()> is_busy = [] { return false; };
  /// The exception: it blocks, on threads that are made for it. Empty: no outside service is used.
  AskOutside ask_outside;
};

/// HomeNode is a whole home: its log, scanner, streams, API and link to a cluster, if it has one.
/// A `HomeRunner` runs it. Several may live in one process.
class HomeNode final {
 public:
  /// Adds routes to the local API, before the loop runs. Returns what adds routes for a login,
  /// which is empty if the owner does not look after the home in the app.
  using AddRoutes = std::function<setup::RouteAdder(const setup::RunningHome&, http::Router&)>;

  /// `stop` must outlive the node.
  HomeNode(HomeOptions options, StopSource& stop, HomeObserver observer, AddRoutes add_routes = {});
  HomeNode(const HomeNode&) = delete;
  HomeNode& operator=(const HomeNode&) = delete;
  /// Cuts all streams, ends all threads and child processes, and releases the data folder.
  ~HomeNode();

  /// Starts, and blocks until the home is asked to stop or fails. Call it once, and destroy the
  /// node afterwards. Errors: see roles.hpp.
  [[nodiscard]] Result<void> run();

  /// Replaces and remembers the media folders of a home that is serving. Any thread.
  /// Errors: those of writing, and nothing has changed.
  [[nodiscard]] Result<void> set_media(const std::vector<std::filesystem::path>& media);

  /// See `DailyBackup::pending_folder`.
  [[nodiscard]] std::filesystem::path pending_backup_folder() const;

  /// Asks as the owner, and blocks. For a home that is serving, and not on its loop.
  [[nodiscard]] Result<home::AccessShown> manage(const home::AccessQuestion& question);

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace hearth::cli
