#include "nodes/cli/page/demo_routes.hpp"

#include "messages/base/result.hpp"
#include "messages/base/text.hpp"
#include "messages/base/user_folders.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/support/network/order_socket.hpp"
#include "nodes/launch/order.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <memory>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

constexpr Millis supervisor_patience{5000};

Result<Json> ask_supervisor(const fs::path& data, const Json& order) {
  HEARTH_TRY_VALUE(
      text, give_order(data / up::order_socket_name, input::dump_json(order), supervisor_patience));
  auto answer = input::json_or_null<Json>(text);
  const auto refusal = text_at(answer, "error");
  return refusal.empty() ? Result<Json>(std::move(answer)) : Error{ErrorCode::not_found, refusal};
}

/// The directories, super-peers and edges, as the supervisor lists them.
Result<Json> demo_servers(const fs::path& data) {
  HEARTH_TRY_VALUE(status, ask_supervisor(data, {{"order", "status"}}));
  auto servers = Json::array();
  for (const auto& process : list_at(status, "processes")) {
    const auto role = text_at(process, "role");
    if (role == "directory" || role == "super-peer" || role == "edge") {
      servers.push_back(process);
    }
  }
  return servers;
}

Result<Json> order_server(const fs::path& data, const std::string& name, Json order) {
  HEARTH_TRY_VALUE(servers, demo_servers(data));
  const auto is_named = [&name](const Json& each) { return text_at(each, "name") == name; };
  if (std::none_of(servers.begin(), servers.end(), is_named)) {
    return Error{ErrorCode::not_found, "the demo has no such server: reload the page"};
  }
  order["process"] = name;
  return ask_supervisor(data, order);
}

/// The largest film, as the gateway serves it. Its stream therefore passes a super-peer.
Result<Json> largest_film(const fs::path& data) {
  HEARTH_TRY_VALUE(status, ask_supervisor(data, {{"order", "status"}}));
  const ApiClient gateway({text_at(status, "gateway"), text_at(status, "token")});
  HEARTH_TRY_VALUE(home, choose_home(gateway, ""));
  HEARTH_TRY_VALUE(page, gateway.get("/homes/" + home + "/views/films"));
  const auto films = list_at(page, "items");
  const auto film = std::max_element(films.begin(), films.end(), [](const auto& a, const auto& b) {
    return number_at(a, "size") < number_at(b, "size");
  });
  if (film == films.end()) {
    return Error{ErrorCode::not_found, "the library has no film: add one, and reload the page"};
  }
  return Json{{"title", text_at(*film, "title")}, {"url", text_at(*film, "mediaUrl")}};
}

Result<Connection> demo_home(const fs::path& data) {
  ConnectionOptions options;
  options.data = (data / "home").string();
  return find_connection(options, process_variable);
}

/// The `url` at which a new window is the home's "player", a "phone" or a "tv".
Result<Json> window_link(const Connection& home, const std::string& kind) {
  const ApiClient api(home);
  if (kind == "player") {
    return Json{{"url", home.gateway + "/login?token=" + percent_encoded(home.token)}};
  }
  if (kind == "phone") {
    HEARTH_TRY_VALUE(id, choose_home(api, ""));
    return api.send("POST", "/homes/" + id + "/logins/invitations",
                    {{"lan", true}, {"owner", true}});
  }
  if (kind != "tv") {
    return Error{ErrorCode::not_found, "a window is a player, a phone or a tv"};
  }
  const auto lan = api.get("/lan");
  if (lan && text_at(lan.value(), "url").empty()) {
    return Error{ErrorCode::not_found,
                 "the home serves no TVs now: turn phones on in the player's settings"};
  }
  return lan ? Result<Json>(Json{{"url", text_at(lan.value(), "url") + "/tv"}}) : lan;
}

Result<Json> approve_tv(const Connection& home, const std::string& code) {
  if (!is_utf8(code)) {
    return Error{ErrorCode::value_invalid, "type the letters and digits that the TV shows"};
  }
  return ApiClient(home).send(
      "POST", "/screens",
      {{"code", code}, {"name", "Demo TV"}, {"household", true}, {"everything", true}});
}

}  // namespace

void respond_with(const http::ExchangePtr& exchange, const Result<Json>& json) {
  auto response = json ? http::Response{} : http::problem_of(json.error());
  if (json) {
    response.fields.add("content-type", "application/json");
    response.body = input::dump_json(json.value());
  }
  response.fields.set("cache-control", "no-store");
  exchange->respond(std::move(response));
}

void add_demo_routes(http::Router& router, const fs::path& data, bool has_sample_home) {
  using Values = http::PathValues;
  const auto add = [&router](http::Route route,
                             const std::function<Result<Json>(const Values&)>& answer) {
    router.add(std::move(route), [answer](const http::ExchangePtr& exchange, const Values& values) {
      respond_with(exchange, answer(values));
    });
  };
  add({"GET", "/api/demo/servers"}, [data](const Values&) { return demo_servers(data); });
  add({"POST", "/api/demo/servers/{name}/kill"}, [data](const Values& values) {
    return order_server(data, values.at("name"),
                        {{"order", "kill"}, {"for_ms", up::order_lasts_max.count()}});
  });
  add({"POST", "/api/demo/servers/{name}/start"}, [data](const Values& values) {
    return order_server(data, values.at("name"), {{"order", "end"}});
  });
  // It is remembered, so that a page that is reloaded amid a disaster does not wait for the
  // gateway.
  const auto film = std::make_shared<Result<Json>>(Error{ErrorCode::not_found, ""});
  add({"GET", "/api/demo/film"},
      [data, film](const Values&) { return film->ok() ? *film : (*film = largest_film(data)); });
  if (!has_sample_home) {
    return;
  }
  add({"POST", "/api/demo/windows/{kind}"}, [data](const Values& values) {
    const auto home = demo_home(data);
    return home ? window_link(home.value(), values.at("kind")) : home.error();
  });
  add({"POST", "/api/demo/tvs/{code}"}, [data](const Values& values) {
    const auto home = demo_home(data);
    return home ? approve_tv(home.value(), values.at("code")) : home.error();
  });
}

}  // namespace hearth::cli
