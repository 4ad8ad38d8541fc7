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

media::Reply<home::Grant> answering_with_tv(ScreenService& screens,
                                            const http::ExchangePtr& exchange) {
  return [&screens, exchange](const Result<home::Grant>& tv) {
    exchange->respond(tv ? gateway::ok(tv_json(screens, tv.value()))
                         : http::problem_of(tv.error()));
  };
}

void list_screens(ScreenService& screens, const home::Grant& login,
                  const http::ExchangePtr& exchange) {
  const auto answer = [&screens, login, exchange](const Result<std::vector<home::Grant>>& tvs) {
    if (!tvs) {
      exchange->respond(http::problem_of(tvs.error()));
      return;
    }
    auto shown = nlohmann::ordered_json::array();
    for (const auto& tv : tvs.value()) {
      shown.push_back(tv_json(screens, tv));
    }
    for (const auto& [id, screen] : screens.policy().screens()) {
      if (may_see(login, screen) && !screen.is_household()) {
        shown.push_back(screen_json(screens, screen));
      }
    }
    exchange->respond(gateway::ok({{"screens", shown}}));
  };
  if (home::rights_of(login).is_household()) {
    list_household_tvs(screens, answer);
  } else {
    answer(std::vector<home::Grant>());
  }
}

/// Checks the body, and returns it with its code and name as the home keeps them.
Result<nlohmann::json> read_approval(const http::Request& request) {
  auto read = gateway::json_body(request, {{"code", MemberType::text, true},
                                           {"name"},
                                           {"expiresInS", MemberType::number},
                                           {"household", MemberType::flag},
                                           {"person"},
                                           {"folders", MemberType::texts},
                                           {"everything", MemberType::flag},
                                           {"samePerson", MemberType::flag}});
  if (!read) {
    return read;
  }
  auto& body = read.value();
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
  const auto named = check_new_name(body.value("name", ""));
  return named ? read : named.error();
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

void approve(ScreenService& screens, const home::Grant& login, const http::ExchangePtr& exchange) {
  const auto body = read_approval(exchange->request());
  if (!body) {
    exchange->respond(http::problem_of(body.error()));
  } else if (!body.value().value("household", false)) {
    const auto screen = approve_for_hours(screens, login, body.value());
    exchange->respond(screen ? gateway::ok(screen_json(screens, screen.value()))
                             : http::problem_of(screen.error()));
  } else if (const auto wish = tv_wish_in(body.value())) {
    add_household_tv(screens, login, wish.value(), answering_with_tv(screens, exchange));
  } else {
    exchange->respond(http::problem_of(wish.error()));
  }
}

void end(ScreenService& screens, const home::Grant& login, const std::string& typed,
         const http::ExchangePtr& exchange) {
  const Error unknown{ErrorCode::not_found, "no screen has this id: it may have ended"};
  const auto id = home::ScreenKey::parse(typed).value_or(home::ScreenKey{});
  const auto* screen = screens.policy().find(id);
  if (screen != nullptr && !screen->is_household() && may_see(login, *screen)) {
    exchange->respond(gateway::ok(screen_json(screens, *screen)));
    screens.end(id);
  } else if (home::rights_of(login).is_owner()) {
    remove_household_tv(
        screens, login, id,
        [unknown, answer = answering_with_tv(screens, exchange)](const Result<home::Grant>& tv) {
          answer(!tv && tv.error().code == ErrorCode::not_found ? unknown : tv);
        });
  } else if (screen != nullptr && screen->takes_orders_from(login)) {
    exchange->respond(
        http::problem_of({ErrorCode::not_allowed, "only the owner removes the household's TV"}));
  } else {
    exchange->respond(http::problem_of(unknown));
  }
}

template <class Command>
void answer_viewer(ScreenService& screens, const home::Grant& login, const std::string& typed,
                   const http::ExchangePtr& exchange) {
  const auto answer = [person = login.person,
                       exchange](const Result<std::vector<home::Grant>>& viewers) {
    if (!viewers) {
      exchange->respond(http::problem_of(viewers.error()));
      return;
    }
    const bool is_allowed = std::ranges::count(viewers.value(), person, &home::Grant::person) != 0;
    exchange->respond(gateway::ok({{"allowed", is_allowed}}));
  };
  ask_about_viewers(screens, login, Command{home::GrantId::parse(typed).value_or(home::GrantId{})},
                    answer);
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
               list_screens(screens, login, exchange);
             });
  router.add({"POST", "/api/v1/screens"},
             [&screens, login](const http::ExchangePtr& exchange, const auto& /*values*/) {
               approve(screens, login, exchange);
             });
  router.add({"DELETE", "/api/v1/screens/{id}"},
             [&screens, login](const http::ExchangePtr& exchange, const http::PathValues& values) {
               end(screens, login, values.at("id"), exchange);
             });
  for (const auto& route : {std::pair("GET", &answer_viewer<home::ListViewers>),
                            {"PUT", &answer_viewer<home::AddViewer>},
                            {"DELETE", &answer_viewer<home::RemoveViewer>}}) {
    router.add({route.first, "/api/v1/screens/{id}/viewer"},
               [&screens, login, route](const auto& exchange, const http::PathValues& values) {
                 route.second(screens, login, values.at("id"), exchange);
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
