#include "nodes/home/screen/screen_routes.hpp"

#include "actors/access/rights.hpp"
#include "messages/base/names.hpp"
#include "messages/directory/pairing_code.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/item_json.hpp"
#include "nodes/home/api/json_body.hpp"

#include <chrono>
#include <nlohmann/json.hpp>

namespace hearth::screen {

namespace {

using MemberType = gateway::JsonMember::Type;

constexpr std::uint32_t usual_length_s = 4 * 3600;

nlohmann::ordered_json screen_json(const ScreenService& screens, const home::Screen& screen) {
  nlohmann::ordered_json json{
      {"id", to_text(screen.id)},
      {"name", screen.name},
      {"online", screens.parts_of(screen.id).device->is_online()},
      {"expiresAt", gateway::time_text(screen.ends_at.time_since_epoch().count())}};
  if (!screen.login.id.is_zero()) {
    json["login"] = screen.login.name;
  }
  return json;
}

bool may_see(const home::Grant& login, const home::Screen& screen) {
  return home::rights_of(login).kind == home::UserKind::local || screen.login.id == login.id;
}

Result<home::Screen> approve(ScreenService& screens, const home::Grant& login,
                             const http::Request& request) {
  const auto body = gateway::json_body(
      request, {{"code", MemberType::text, true}, {"name"}, {"expiresInS", MemberType::number}});
  if (!body) {
    return body.error();
  }
  const auto code = directory::read_pairing_code(body.value().value("code", ""));
  if (!code) {
    return Error{ErrorCode::value_invalid,
                 "a code has six letters and digits, and never 0, 1, I or O: look at it again"};
  }
  const Millis length = std::chrono::seconds(body.value().value("expiresInS", usual_length_s));
  if (length == Millis{0} || length > home::ScreenPolicy::length_max) {
    return Error{ErrorCode::value_invalid, "a screen lasts from a second to 24 hours"};
  }
  auto name = trimmed_name(body.value().value("name", ""));
  name = name.empty() ? "TV" : name;
  const auto named = check_new_name(name);
  return named ? screens.approve(*code, name, login, length) : named.error();
}

http::Response end(ScreenService& screens, const home::Grant& login, const std::string& typed) {
  const auto id = home::ScreenKey::parse(typed);
  const auto* screen = id ? screens.policy().admit(*id, true) : nullptr;
  if (!id || screen == nullptr || !may_see(login, *screen)) {
    return http::problem_of({ErrorCode::not_found, "no screen has this id: it may have ended"});
  }
  auto response = gateway::ok(screen_json(screens, *screen));
  screens.end(*id);
  return response;
}

Result<ScreenSettings> change(const SettingsPorts& ports, const http::Request& request) {
  const auto body = gateway::json_body(
      request, {{"shortAddress", MemberType::flag}, {"phonesUseRenderers", MemberType::flag}});
  if (!body) {
    return body.error();
  }
  const auto old = load_settings(ports.file);
  const ScreenSettings settings{
      body.value().value("shortAddress", old.has_short_address),
      body.value().value("phonesUseRenderers", old.lets_phones_use_renderers)};
  if (const auto saved = save_settings(ports.file, settings); !saved) {
    return saved.error();
  }
  ports.apply(settings);
  return settings;
}

}  // namespace

void add_screen_routes(http::Router& router, ScreenService& screens, const home::Grant& login) {
  router.add({"GET", "/api/v1/screens"},
             [&screens, login](const http::ExchangePtr& exchange, const auto& /*values*/) {
               auto shown = nlohmann::ordered_json::array();
               for (const auto& [id, screen] : screens.policy().screens()) {
                 if (may_see(login, screen)) {
                   shown.push_back(screen_json(screens, screen));
                 }
               }
               exchange->respond(gateway::ok({{"screens", shown}}));
             });
  router.add({"POST", "/api/v1/screens"},
             [&screens, login](const http::ExchangePtr& exchange, const auto& /*values*/) {
               const auto screen = approve(screens, login, exchange->request());
               exchange->respond(screen ? gateway::ok(screen_json(screens, screen.value()))
                                        : http::problem_of(screen.error()));
             });
  router.add({"DELETE", "/api/v1/screens/{id}"},
             [&screens, login](const http::ExchangePtr& exchange, const http::PathValues& values) {
               exchange->respond(end(screens, login, values.at("id")));
             });
}

void add_settings_routes(http::Router& router, const SettingsPorts& ports) {
  const auto answer = [ports](const http::ExchangePtr& exchange, const auto& /*values*/) {
    const auto& request = exchange->request();
    const auto settings =
        request.method == "PUT" ? change(ports, request) : load_settings(ports.file);
    exchange->respond(
        settings ? gateway::ok({{"shortAddress", settings.value().has_short_address},
                                {"phonesUseRenderers", settings.value().lets_phones_use_renderers}})
                 : http::problem_of(settings.error()));
  };
  router.add({"GET", "/api/v1/screen-settings"}, answer);
  router.add({"PUT", "/api/v1/screen-settings"}, answer);
  ports.apply(load_settings(ports.file));
}

}  // namespace hearth::screen
