#include "nodes/home/screen/screen_routes.hpp"

#include "actors/access/grant_rules.hpp"
#include "actors/access/persons.hpp"
#include "actors/access/rights.hpp"
#include "messages/base/names.hpp"
#include "messages/directory/pairing_code.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/item_json.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/screen/household_tvs.hpp"

#include <algorithm>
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

nlohmann::ordered_json tv_json(ScreenService& screens, const home::Grant& tv) {
  const bool is_running = screens.policy().find(tv.id) != nullptr;
  const auto used_at_ms = std::max(tv.created_at_ms, tv.used_at_ms);
  auto creators = nlohmann::ordered_json::array();
  for (const auto& login : tv.creators) {
    creators.push_back(to_text(login));
  }
  return {{"id", to_text(tv.id)},
          {"name", tv.name},
          {"online", is_running && screens.parts_of(tv.id).device->is_online()},
          {"expiresAt", gateway::time_text(used_at_ms + home::login_idle_max.count())},
          {"household", true},
          {"person", tv.person},
          {"createdBy", creators}};
}

Task<http::Response> list_screens(ScreenService& screens, const home::Grant& login) {
  auto shown = nlohmann::ordered_json::array();
  if (home::rights_of(login).is_household()) {
    const auto tvs = co_await list_household_tvs(screens);
    for (const auto& tv : tvs) {
      shown.push_back(tv_json(screens, tv));
    }
  }
  for (const auto& [id, screen] : screens.policy().screens()) {
    if (may_see(login, screen) && !screen.is_household()) {
      shown.push_back(screen_json(screens, screen));
    }
  }
  co_return gateway::ok({{"screens", shown}});
}

/// Checks the body, and returns it with its code and name as the home keeps them.
Result<nlohmann::json> read_approval(const http::Request& request) {
  HEARTH_TRY_VALUE(body, gateway::json_body(request, {{"code", MemberType::text, true},
                                                      {"name"},
                                                      {"expiresInS", MemberType::number},
                                                      {"household", MemberType::flag},
                                                      {"person"},
                                                      {"folders", MemberType::texts},
                                                      {"everything", MemberType::flag},
                                                      {"samePerson", MemberType::flag}}));
  const auto code = directory::read_pairing_code(body.value("code", ""));
  if (!code) {
    return Error{ErrorCode::value_invalid,
                 "a code has six letters and digits, and never 0, 1, I or O: look at it again"};
  }
  const bool has_person = body.contains("person") || body.contains("folders") ||
                          body.contains("everything") || body.contains("samePerson");
  if (body.value("household", false) ? body.contains("expiresInS") : has_person) {
    return Error{ErrorCode::value_invalid,
                 "the household's TV has a person and folders, and any other screen has a time"};
  }
  const auto name = trimmed_name(body.value("name", ""));
  body["code"] = *code;
  body["name"] = name.empty() ? "TV" : name;
  HEARTH_TRY(check_new_name(body.value("name", "")));
  return body;
}

Result<TvWish> tv_wish_in(const nlohmann::json& body) {
  const auto person = trimmed_name(body.value("person", std::string(home::tv_person)));
  HEARTH_TRY(check_new_name(person));
  HEARTH_TRY_VALUE(folders, gateway::person_folders(body));
  return TvWish{body.value("code", ""), body.value("name", ""), person, folders,
                body.value("samePerson", false)};
}

Result<home::Screen> approve_for_hours(ScreenService& screens, const home::Grant& login,
                                       const nlohmann::json& body) {
  const Millis length = std::chrono::seconds(body.value("expiresInS", usual_length_s));
  if (length == Millis{0} || length > home::ScreenPolicy::length_max) {
    return Error{ErrorCode::value_invalid, "a screen lasts from a second to 24 hours"};
  }
  return screens.approve(body.value("code", ""), body.value("name", ""), login, length);
}

Task<http::Response> approve(ScreenService& screens, const home::Grant& login,
                             const http::Request& request) {
  const auto body = co_await read_approval(request);
  if (!body.value("household", false)) {
    const auto screen = co_await approve_for_hours(screens, login, body);
    co_return gateway::ok(screen_json(screens, screen));
  }
  const auto wish = co_await tv_wish_in(body);
  const auto tv = co_await add_household_tv(screens, login, wish);
  co_return gateway::ok(tv_json(screens, tv));
}

Task<http::Response> end(ScreenService& screens, const home::Grant& login,
                         const std::string& typed) {
  const auto id = home::ScreenKey::parse(typed).value_or(home::ScreenKey{});
  const auto* screen = screens.policy().find(id);
  if (screen != nullptr && !screen->is_household() && may_see(login, *screen)) {
    const auto shown = screen_json(screens, *screen);
    screens.end(id);
    co_return gateway::ok(shown);
  }
  if (home::rights_of(login).is_owner()) {
    const auto tv = co_await remove_household_tv(screens, login, id).result();
    if (tv) {
      co_return gateway::ok(tv_json(screens, tv.value()));
    }
    if (tv.error().code != ErrorCode::not_found) {
      co_return tv.error();
    }
  } else if (screen != nullptr && screen->takes_orders_from(login)) {
    co_return Error{ErrorCode::not_allowed, "only the owner removes the household's TV"};
  }
  co_return Error{ErrorCode::not_found, "no screen has this id: it may have ended"};
}

template <class Command>
Task<http::Response> answer_viewer(ScreenService& screens, const home::Grant& login,
                                   const std::string& typed) {
  const home::AccessCommand command =
      Command{home::GrantId::parse(typed).value_or(home::GrantId{})};
  const auto viewers = co_await ask_about_viewers(screens, login, command);
  const bool is_allowed = std::ranges::count(viewers, login.person, &home::Grant::person) != 0;
  co_return gateway::ok({{"allowed", is_allowed}});
}

Result<ScreenSettings> change(const SettingsPorts& ports, const http::Request& request) {
  HEARTH_TRY_VALUE(body, gateway::json_body(request, {{"shortAddress", MemberType::flag},
                                                      {"phonesUseRenderers", MemberType::flag}}));
  const auto old = load_settings(ports.file);
  const ScreenSettings settings{body.value("shortAddress", old.has_short_address),
                                body.value("phonesUseRenderers", old.lets_phones_use_renderers)};
  HEARTH_TRY(save_settings(ports.file, settings));
  ports.apply(settings);
  return settings;
}

}  // namespace

void add_screen_routes(http::Router& router, ScreenService& screens, const home::Grant& login) {
  router.add({"GET", "/api/v1/screens"},
             [&screens, login](const auto& /*exchange*/, const auto& /*values*/) {
               return list_screens(screens, login);
             });
  router.add({"POST", "/api/v1/screens"},
             [&screens, login](const http::ExchangePtr& exchange, const auto& /*values*/) {
               return approve(screens, login, exchange->request());
             });
  router.add({"DELETE", "/api/v1/screens/{id}"},
             [&screens, login](const auto& /*exchange*/, const http::PathValues& values) {
               return end(screens, login, values.at("id"));
             });
  for (const auto& route : {std::pair("GET", &answer_viewer<home::ListViewers>),
                            {"PUT", &answer_viewer<home::AddViewer>},
                            {"DELETE", &answer_viewer<home::RemoveViewer>}}) {
    router.add({route.first, "/api/v1/screens/{id}/viewer"},
               [&screens, login, route](const auto& /*exchange*/, const http::PathValues& values) {
                 return route.second(screens, login, values.at("id"));
               });
  }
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
