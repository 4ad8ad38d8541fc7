#include "nodes/home/api/audience.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/embedded_files.hpp"
#include "storage/input/bounded_json.hpp"

#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <utility>

namespace hearth::gateway {

namespace {

struct ApiOperation {
  std::set<std::string> audience;
  std::string ability;

  [[nodiscard]] bool admits(const home::Rights& rights) const {
    return audience.contains("anybody") ||
           (!rights.is_app && audience.contains(audience_name(rights.kind)));
  }
};

/// By path and method, which is in lower case.
using ApiOperations = std::map<std::pair<std::string, std::string>, ApiOperation>;

ApiOperations read_api_operations() {
  const auto document = input::json_or_null<nlohmann::json>(embedded_file("openapi.json"));
  ApiOperations operations;
  for (const auto& path : document.at("paths").items()) {
    for (const auto& method : path.value().items()) {
      if (const auto& stated = method.value(); stated.contains("x-audience")) {
        operations[{path.key(), method.key()}] = {
            stated.at("x-audience").get<std::set<std::string>>(), stated.value("x-can", "")};
      }
    }
  }
  return operations;
}

const ApiOperations& api_operations() {
  static const auto operations = read_api_operations();
  return operations;
}

const ApiOperation* operation_of(const http::Route& route) {
  const auto found = api_operations().find({route.path, ascii_lower(route.method)});
  return found == api_operations().end() ? nullptr : &found->second;
}

http::RouteHandler refusing_with(http::Response response) {
  return [refusal = std::move(response)](const http::ExchangePtr& exchange,
                                         const http::PathValues& /*values*/) {
    exchange->respond(refusal);
  };
}

}  // namespace

const char* audience_name(home::UserKind kind) {
  using home::UserKind;
  switch (kind) {
    case UserKind::link: return "link";
    case UserKind::screen: return "screen";
    case UserKind::guest: return "guest";
    case UserKind::person: return "person";
    case UserKind::owner: return "owner";
    case UserKind::local: return "local";
    case UserKind::stranger: break;
  }
  return "anybody";
}

http::Router::Guard audience_guard(const home::Rights& rights) {
  return [rights](const http::Route& route, http::RouteHandler handler) -> http::RouteHandler {
    const auto* operation = operation_of(route);
    if (operation == nullptr && route.path.starts_with("/api/")) {
      return refusing_with(
          http::problem(404, "not_found", "This route has no x-audience in openapi.json."));
    }
    // The page's files are no secret, and a media URL is answered within the caller's scope.
    if (operation == nullptr || operation->admits(rights)) {
      return handler;
    }
    // What only the machine itself may do does not exist for anybody else.
    if (operation->audience == std::set<std::string>{"local"}) {
      return {};
    }
    return refusing_with(http::problem_of(
        {ErrorCode::not_allowed, "this login may not do that: ask the owner of the home"}));
  };
}

nlohmann::ordered_json abilities_of(const http::Router& router, const home::Rights& rights) {
  auto can = nlohmann::ordered_json::object();
  for (const auto& [key, operation] : api_operations()) {
    if (!operation.ability.empty()) {
      can[operation.ability] = false;
    }
  }
  for (const auto& route : router.routes()) {
    const auto* operation = operation_of(route);
    if (operation != nullptr && !operation->ability.empty() && operation->admits(rights)) {
      can[operation->ability] = true;
    }
  }
  return can;
}

}  // namespace hearth::gateway
