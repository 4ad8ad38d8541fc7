#include "nodes/home/roles/app_settings.hpp"

#include "nodes/common/link/socket.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/config/repeated_flag.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/roles/https_settings.hpp"
#include "nodes/home/setup/folder_answers.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::cli {
namespace {

struct AppSetting {
  const char* member;  ///< In the API.
  const char* name;
};

constexpr std::array app_settings{AppSetting{"followSymlinks", "home.follow_symlinks"},
                                  AppSetting{"publicUrl", "home.public_url"}};

/// The home could not restart with a port that is taken, and the app would be gone with it.
Result<https::HttpsOptions> usable_https(const Settings& settings, const https::OwnOptions& old) {
  auto https = https_options(settings);
  if (!https) {
    return Error{ErrorCode::value_invalid, "give an address like https://music.example.org"};
  }
  if (const auto& own = https.value().own; old.url.empty() && !own.url.empty()) {
    if (const auto port = listen_on(own.listen_host, own.listen_port); !port) {
      return Error{ErrorCode::in_use, port.error().detail + ": stop the program that has the port"};
    }
  }
  return https;
}

}  // namespace

std::string AppSettings::fixed_by(const std::string& name) const {
  const auto& settings = options_.settings;
  // The URL must fit these, which the app does not offer.
  for (const auto* other : {"home.tls_certificate", "home.public_listen"}) {
    if (name == "home.public_url" && !settings.text(other).empty()) {
      return settings.origin(other);
    }
  }
  return fixing_origin(settings.origin(name));
}

http::Response AppSettings::show() const {
  nlohmann::ordered_json json{{"followSymlinks", {{"value", options_.follow_symlinks}}},
                              {"publicUrl", {{"value", options_.https.own.url}}}};
  for (const auto& each : app_settings) {
    if (const auto origin = fixed_by(each.name); !origin.empty()) {
      json[each.member]["fixedBy"] = origin;
    } else if (const auto& flag = options_.settings.origin(each.name); flag.starts_with("--")) {
      json[each.member]["flag"] = flag;
    }
  }
  return setup::fresh_json(json);
}

http::Response AppSettings::change(const http::Request& request) {
  const auto body = gateway::json_body(
      request, {{"followSymlinks", gateway::JsonMember::Type::flag}, {"publicUrl"}});
  if (!body || body.value().size() != 1) {
    return http::problem_of(body ? Error{ErrorCode::value_invalid, "give exactly one setting"}
                                 : body.error());
  }
  const auto wish = body.value().begin();
  const auto& setting = *std::ranges::find(app_settings, wish.key(), &AppSetting::member);
  if (const auto origin = fixed_by(setting.name); !origin.empty()) {
    return setup::refuse_fixed("setting_fixed", origin);
  }
  if (setup_.status().is_busy()) {
    return http::problem_of({ErrorCode::in_use, "the home is joining or being restored: wait"});
  }
  const auto text = wish->is_string() ? wish->get<std::string>() : input::dump_json(*wish);
  auto values = options_.settings.all();
  values[setting.name] = {{text}, app_origin};
  const Settings settings(std::move(values));
  const auto https = usable_https(settings, options_.https.own);
  if (!https) {
    return http::problem_of(https.error());
  }
  const auto file = options_.node.data /
                    std::ranges::find(home_choices, setting.name, &HomeChoice::setting)->file;
  const nlohmann::ordered_json stored{{"version", 1}, {"value", text}};
  if (const auto saved = save_choice(file, input::dump_json(stored) + "\n"); !saved) {
    return http::problem_of(saved.error());
  }
  override_flag(file);
  options_.settings = settings;
  const bool follows = wish->is_boolean() ? wish->get<bool>() : options_.follow_symlinks;
  if (follows != options_.follow_symlinks || https.value().own.url != options_.https.own.url) {
    options_.follow_symlinks = follows;
    options_.https = https.value();
    runner_.restart_with([follows, settings, chosen = options_.https](HomeOptions& options) {
      options.settings = settings;
      options.follow_symlinks = follows;
      options.https = chosen;
    });
  }
  return show();
}

void AppSettings::add_routes(http::Router& router) {
  constexpr const char* path = "/api/v1/setup/settings";
  router.add({"GET", path},
             [this](const auto& exchange, const auto& /*values*/) { exchange->respond(show()); });
  router.add({"PUT", path}, [this](const auto& exchange, const auto& /*values*/) {
    exchange->respond(change(exchange->request()));
  });
}

}  // namespace hearth::cli
