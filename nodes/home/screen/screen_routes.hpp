#pragma once

#include "nodes/common/http/router.hpp"
#include "nodes/home/screen/screen_service.hpp"
#include "nodes/home/screen/screen_settings.hpp"

#include <filesystem>
#include <functional>
#include <string>

namespace hearth::screen {

/// Adds /api/v1/screens for `login`. With the id zero, that is the holder of the local token, who
/// sees and ends the screens of all logins.
void add_screen_routes(http::Router& router, ScreenService& screens, const home::Grant& login);

struct SettingsPorts {
  std::filesystem::path file;
  std::function<void(const ScreenSettings&)> apply;
};

/// Adds /api/v1/screen-settings, for the holder of the local token, and applies those of the file.
void add_settings_routes(http::Router& router, const SettingsPorts& ports);

}  // namespace hearth::screen
