#pragma once

#include "nodes/common/support/program/worker_queue.hpp"
#include "nodes/home/setup/disk_reader.hpp"
#include "nodes/home/setup/manage_routes.hpp"

#include <memory>
#include <mutex>

namespace hearth::setup {

/// ImportRoute asks a Subsonic server for the app, which a browser would not let reach it. Each
/// request carries the login and gives one part, so the home keeps nothing.
class ImportRoute {
 public:
  explicit ImportRoute(const RunningHome& home) : loop_(home.loop), ask_(home.ask_outside) {}

  void read_server(const http::ExchangePtr& exchange);

 private:
  using Job = std::function<void(const std::stop_token&)>;

  http::EventLoop& loop_;
  AskOutside ask_;
  std::unique_ptr<WorkerQueue<Job>> worker_;  ///< Made for the first request.
};

/// DatabaseRoutes reads the database of Plex or Jellyfin for the app, which then imports each
/// user's part like a file. The home keeps nothing.
class DatabaseRoutes {
 public:
  DatabaseRoutes(http::EventLoop& loop, const HomeSetup& setup);

  void suggest(const http::ExchangePtr& exchange);
  /// For the home's own computer.
  void read_anywhere(const http::ExchangePtr& exchange) { read(exchange, false); }
  /// For a login, which reaches only the places from which it may add media folders.
  void read_below_roots(const http::ExchangePtr& exchange) { read(exchange, true); }

 private:
  void read(const http::ExchangePtr& exchange, bool is_rooted);

  const HomeSetup& setup_;
  DiskReader disk_;
  /// One copy at a time takes room on the disk. A read may outlive this object.
  std::shared_ptr<std::mutex> turn_ = std::make_shared<std::mutex>();
};

}  // namespace hearth::setup
