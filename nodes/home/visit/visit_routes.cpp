#include "nodes/home/visit/visit_routes.hpp"

#include "messages/base/names.hpp"
#include "messages/base/result.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"

#include <chrono>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

namespace hearth::visit {

namespace {

using Json = nlohmann::ordered_json;
using Type = gateway::JsonMember::Type;
using http::PathValues;

constexpr std::chrono::seconds length_default = std::chrono::hours(12);
constexpr std::chrono::seconds length_max = std::chrono::days(30);

Json visit_json(VisitService& visits) {
  const auto* running = visits.current();
  Json json{{"active", running != nullptr}, {"folders", Json::array()}, {"devices", Json::array()}};
  if (running == nullptr) {
    if (const auto reason = visits.last_end()) {
      json["ended"] = end_word(*reason);
    }
    return json;
  }
  json["name"] = running->name;
  json["interface"] = running->lan.name;
  json["endsAt"] = time_text(running->policy.ends_at());
  for (const auto& served : running->server->interfaces()) {
    if (running->lan.contains(served.interface.address)) {
      json["address"] = served.interface.address;
      json["descriptionUrl"] = served.url + "/description.xml";
    }
  }
  for (const auto& folder : running->folders) {
    json["folders"].push_back({{"home", to_text(folder.home)}, {"path", folder.path}});
    if (!folder.id.is_zero()) {
      json["folders"].back()["id"] = to_text(folder.id);
    }
  }
  for (const auto& device : running->policy.devices()) {
    json["devices"].push_back(
        {{"address", device.address}, {"name", device.name}, {"allowed", device.is_allowed}});
  }
  return json;
}

Result<ChosenFolder> folder_named(const std::string& text) {
  const auto colon = text.find(':');
  const auto home = NodeId::parse(text.substr(0, colon));
  const auto id = colon == std::string::npos ? ItemId{} : gateway::item_of(text.substr(colon + 1));
  if (!home || !id) {
    return Error{ErrorCode::value_invalid, "each of folders is HOME_ID or HOME_ID:ITEM_ID"};
  }
  return ChosenFolder{*home, id.value()};
}

Result<VisitRequest> visit_request(const http::Request& request) {
  const auto parsed = gateway::json_body(request, {{"folders", Type::texts},
                                                   {"everything", Type::flag},
                                                   {"seconds", Type::number},
                                                   {"interface"},
                                                   {"name"},
                                                   {"allow", Type::texts}});
  HEARTH_TRY(parsed);
  const auto& body = parsed.value();
  const std::vector<std::string> none;
  VisitRequest wanted{{},
                      std::chrono::seconds(body.value("seconds", length_default.count())),
                      body.value("interface", "auto"),
                      body.value("name", ""),
                      body.value("allow", none)};
  if (wanted.length == Millis(0) || wanted.length > length_max) {
    return Error{ErrorCode::value_invalid, "a visit lasts from 1 second to 30 days"};
  }
  if (!wanted.name.empty()) {
    HEARTH_TRY(check_new_name(wanted.name));
  }
  for (const auto& text : body.value("folders", none)) {
    HEARTH_TRY_VALUE(folder, folder_named(text));
    wanted.folders.push_back(folder);
  }
  if (body.value("everything", false) != wanted.folders.empty()) {
    return gateway::folders_or_everything();
  }
  if (wanted.folders.size() > home::within_max) {
    return Error{
        ErrorCode::value_invalid,
        fmt::format("a visit shows at most {} folders: choose their parent", home::within_max)};
  }
  return wanted;
}

Task<http::Response> start_visit(VisitService& visits, const http::Request& request) {
  auto wanted = co_await visit_request(request);
  co_await visits.start(std::move(wanted));
  co_return gateway::ok(visit_json(visits));
}

Task<http::Response> allow_into_visit(VisitService& visits, const http::Request& request) {
  auto parsed =
      gateway::json_body(request, {{"device", Type::text, true}, {"others", Type::texts}});
  const auto body = co_await std::move(parsed);
  auto devices = body.value("others", std::vector<std::string>());
  devices.insert(devices.begin(), body.value("device", ""));
  co_await visits.allow(devices);
  co_return gateway::ok(visit_json(visits));
}

Task<http::Response> make_m3u_url(VisitService& visits, const PathValues& values) {
  const auto home = co_await gateway::home_of(values);
  const auto item = co_await gateway::item_of(values.at("item"));
  const auto url = co_await visits.m3u_url(home, item);
  co_return gateway::ok({{"url", url}});
}

}  // namespace

void add_visit_routes(http::Router& router, VisitService& visits) {
  router.add({"GET", "/api/v1/visit"}, [&visits](const auto& exchange, const auto& /*values*/) {
    exchange->respond(gateway::ok(visit_json(visits)));
  });
  router.add({"POST", "/api/v1/visit"}, [&visits](const auto& exchange, const auto& /*values*/) {
    return start_visit(visits, exchange->request());
  });
  router.add({"DELETE", "/api/v1/visit"}, [&visits](const auto& exchange, const auto& /*values*/) {
    visits.end(EndReason::command);
    exchange->respond(gateway::ok(visit_json(visits)));
  });
  router.add({"POST", "/api/v1/visit/allow"},
             [&visits](const auto& exchange, const auto& /*values*/) {
               return allow_into_visit(visits, exchange->request());
             });
  router.add({"POST", "/api/v1/homes/{home}/items/{item}/m3u"},
             [&visits](const auto& /*exchange*/, const auto& values) {
               return make_m3u_url(visits, values);
             });
}

}  // namespace hearth::visit
