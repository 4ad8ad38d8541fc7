#pragma once
// /api/v1/setup/settings: the settings that the app can keep, and whose flags last for one start.

#include "nodes/home/roles/home_runner.hpp"
#include "nodes/home/setup/home_setup.hpp"

#include <string>

namespace hearth::cli {

/// AppSettings saves a change, and restarts the home with it. It outlives those restarts, and is
/// used only on the loop of the current node.
class AppSettings final {
 public:
  AppSettings(HomeOptions options, HomeRunner& runner, const setup::HomeSetup& setup)
      : options_(std::move(options)), runner_(runner), setup_(setup) {}

  void add_routes(http::Router& router);
  /// Call it between two nodes, when the data folder has got other settings.
  void replace(const HomeOptions& options) { options_ = options; }

 private:
  [[nodiscard]] std::string fixed_by(const std::string& name) const;
  [[nodiscard]] http::Response show() const;
  [[nodiscard]] http::Response change(const http::Request& request);

  HomeOptions options_;
  HomeRunner& runner_;
  const setup::HomeSetup& setup_;
};

}  // namespace hearth::cli
