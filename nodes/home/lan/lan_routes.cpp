#include "nodes/home/lan/lan_routes.hpp"

#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/json_body.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::lan {

namespace {

http::Response status_of(const LanFront& front) {
  nlohmann::ordered_json json{{"enabled", front.choice().is_on()}};
  for (const auto& [name, text] : {std::pair{"url", front.url()},
                                   {"vpnUrl", front.vpn_url()},
                                   {"setupUrl", front.setup_url()},
                                   {"change", front.known_address()->change()},
                                   {"newNetwork", front.known_address()->new_network()},
                                   {"fixedBy", front.choice().fixed_by},
                                   {"problem", front.choice().is_on() ? front.problem() : ""}}) {
    if (!text.empty()) {
      json[name] = text;
    }
  }
  if (front.interfaces() != "auto") {
    json["interfaces"] = interface_names(front.interfaces());
  }
  if (front.choice().is_on() && !front.missing().empty()) {
    json["missing"] = front.missing();
  }
  if (front.yields_discovery()) {
    json["yieldsDiscovery"] = true;
  }
  if (const auto vpns = available_vpns(); !vpns.empty()) {
    json["vpns"] = vpns;
  }
  return gateway::ok(json);
}

http::Response switched(LanFront& front, const http::Request& request) {
  const auto body = gateway::json_body(request, {{"enabled", gateway::JsonMember::Type::flag, true},
                                                 {"interfaces", gateway::JsonMember::Type::texts}});
  if (!body) {
    return http::problem_of(body.error());
  }
  Result<std::string> interfaces = front.interfaces();
  if (body.value().contains("interfaces")) {
    const auto names = body.value().at("interfaces").get<std::vector<std::string>>();
    interfaces = read_interfaces(fmt::format("{}", fmt::join(names, ",")));
  }
  if (!interfaces) {
    return http::problem_of(interfaces.error());
  }
  const std::string wanted =
      body.value().at("enabled").get<bool>() ? interfaces.value() : LanChoice::off;
  if (wanted == front.choice().interface) {
    return status_of(front);
  }
  if (!front.choice().fixed_by.empty()) {
    return http::problem(409, "lan_fixed",
                         "this is set by " + front.choice().fixed_by + ": change it there");
  }
  const auto done = front.choose(wanted);
  return done ? status_of(front) : http::problem_of(done.error());
}

}  // namespace

void add_lan_routes(http::Router& router, LanFront& front) {
  router.add({"GET", "/api/v1/lan"}, [&front](const auto& exchange, const auto& /*values*/) {
    exchange->respond(status_of(front));
  });
  router.add({"PUT", "/api/v1/lan"}, [&front](const auto& exchange, const auto& /*values*/) {
    exchange->respond(switched(front, exchange->request()));
  });
  router.add({"DELETE", "/api/v1/lan/change"},
             [&front](const auto& exchange, const auto& /*values*/) {
               auto done = front.known_address()->accept();
               done = done ? front.networks().approve() : done;
               exchange->respond(done ? status_of(front) : http::problem_of(done.error()));
             });
}

}  // namespace hearth::lan
