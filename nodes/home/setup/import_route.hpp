#pragma once

#include "nodes/common/support/program/worker_queue.hpp"
#include "nodes/home/setup/manage_routes.hpp"

#include <memory>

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

}  // namespace hearth::setup
