#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/router.hpp"
#include "nodes/common/process/node_process.hpp"
#include "nodes/home/roles/home_settings.hpp"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace hearth {
class DataPool;
}

namespace hearth::cli {

/// HomeHttps is the side of a home that faces the internet: its certificate, its HTTPS server and
/// its connections from edges. Call `actors`, `add_routes` and `start` before the loop runs, and
/// `stop` while it still does. Destroy it after the loop and the actors have stopped.
class HomeHttps final {
 public:
  /// Gets the home's public URL, or an empty one while it has none. Called on the loop's thread.
  using UrlChanged = std::function<void(const std::string& url)>;

  HomeHttps(http::EventLoop& loop, NodeProcess& process, DataPool& pool, const HomeOptions& options,
            UrlChanged url_changed);
  HomeHttps(const HomeHttps&) = delete;
  HomeHttps& operator=(const HomeHttps&) = delete;
  ~HomeHttps();

  /// The actors to start beside the home's own.
  [[nodiscard]] std::vector<NodeActor> actors();
  /// Adds /api/v1/https to the local API.
  void add_routes(http::Router& router);
  /// `site` answers the requests that come from the internet.
  [[nodiscard]] Result<void> start(http::Handler site);
  /// Turns the short address on or off. It works while HTTPS is on and goes through an edge.
  void take_name(bool is_on);
  void stop();

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace hearth::cli
