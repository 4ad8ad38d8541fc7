#include "nodes/home/https/https_routes.hpp"

#include "nodes/common/http/problem.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/json_body.hpp"

#include <array>
#include <nlohmann/json.hpp>

namespace hearth::https {

namespace {

http::Response status_response(const HttpsStatus& status) {
  constexpr std::array states{"off", "waiting", "requesting", "ready", "failing"};
  nlohmann::ordered_json json{{"enabled", status.is_enabled},
                              {"mode", status.is_own ? "own" : "edge"},
                              {"state", states.at(static_cast<std::size_t>(status.state))}};
  if (!status.url.empty()) {
    json["url"] = status.url;
  }
  if (status.expires_at) {
    json["expiresAt"] = time_text(*status.expires_at);
  }
  if (const auto& [summary, detail] = status.problem; !summary.empty()) {
    json["problem"] = detail.empty() ? summary : summary + " (" + detail + ")";
  }
  if (status.retry_at) {
    json["retryAt"] = time_text(*status.retry_at);
  }
  return gateway::ok(json);
}

Result<void> switch_https(HttpsService& service, const http::Request& request) {
  HEARTH_TRY_VALUE(
      body, gateway::json_body(request, {{"enabled", gateway::JsonMember::Type::flag, true}}));
  return service.choose(body.at("enabled").get<bool>());
}

}  // namespace

void add_https_routes(http::Router& router, std::optional<HttpsService>& service) {
  const auto answer = [&service](const http::ExchangePtr& exchange, const http::PathValues&) {
    if (!service) {
      exchange->respond(http::problem_of({ErrorCode::unreachable, "the home is stopping"}));
      return;
    }
    service->update();
    const auto& request = exchange->request();
    const auto done = request.method == "PUT"    ? switch_https(*service, request)
                      : request.method == "POST" ? service->renew()
                                                 : Result<void>();
    exchange->respond(done ? status_response(service->status()) : http::problem_of(done.error()));
  };
  router.add({"GET", "/api/v1/https"}, answer);
  router.add({"PUT", "/api/v1/https"}, answer);
  router.add({"POST", "/api/v1/https"}, answer);
}

}  // namespace hearth::https
