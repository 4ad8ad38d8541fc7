#pragma once

#include "nodes/home/api/api.hpp"
#include "nodes/home/screen/screen_service.hpp"

#include <filesystem>
#include <functional>
#include <memory>

namespace hearth::cli {

/// HomeScreens lets a home's logins play on screens, and on the renderers in its network. Give
/// `remote_play` to the API, and call `start` before the loop runs. Destroy it after the loop has
/// stopped, and before the renderers.
class HomeScreens final {
 public:
  HomeScreens();
  HomeScreens(const HomeScreens&) = delete;
  HomeScreens& operator=(const HomeScreens&) = delete;
  ~HomeScreens() = default;

  [[nodiscard]] const gateway::RemotePlay& remote_play() const { return remote_play_; }
  /// Adds the routes of the local API. `take_name` turns the short address on or off.
  void start(const screen::ScreenService::Context& context, http::Router& router,
             const std::filesystem::path& data, const std::function<void(bool)>& take_name);

 private:
  std::unique_ptr<screen::ScreenService> screens_;
  gateway::RemotePlay remote_play_;
};

}  // namespace hearth::cli
