#include "nodes/home/lan/lan_front.hpp"

#include "messages/base/address_range.hpp"
#include "nodes/common/support/files.hpp"
#include "nodes/common/support/logging.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fstream>
#include <sstream>
#include <string_view>
#include <utility>

namespace hearth::lan {

namespace {

constexpr Millis interface_check_period{1000};
/// Further homes of one machine take the next ports in these steps, so that bookmarks last.
constexpr std::uint16_t port_step = 100;
constexpr std::uint16_t port_last = usual_port + 9 * port_step;

/// Strangers cannot register such a name and point it here (DNS rebinding). The exception is
/// whoever holds the public domain fritz.box, under which FRITZ!Box routers name their devices.
bool is_local_name(const std::string& host) {
  constexpr std::array suffixes{".local", ".lan", ".internal", ".home.arpa", ".fritz.box"};
  return AddressRange::parse(host).has_value() || host.find('.') == std::string::npos ||
         std::ranges::any_of(suffixes, [&](const char* each) { return host.ends_with(each); });
}

/// The others are often bridges of containers and virtual machines. Source: proc_net(5).
std::string interface_of_default_route() {
  std::ifstream routes("/proc/net/route");
  for (std::string line; std::getline(routes, line);) {
    std::string name;
    std::string destination;
    std::istringstream(line) >> name >> destination;
    if (destination == "00000000") {
      return name;
    }
  }
  return {};
}

}  // namespace

LanFront::LanFront(http::EventLoop& loop, LanChoice choice, Ports ports)
    : loop_(loop),
      choice_(std::move(choice)),
      ports_(std::move(ports)),
      last_interface_(choice_.is_on() ? choice_.interface : "auto") {}

Result<void> LanFront::start() {
  const bool is_flag = choice_.is_given && choice_.fixed_by.empty();
  auto saved = is_flag ? write_file(choice_.file, choice_.interface + '\n', 0600) : Result<void>();
  if (saved) {
    follow_interfaces();
  }
  return saved;
}

Result<void> LanFront::choose(bool is_on) {
  const std::string interface = is_on ? last_interface_ : LanChoice::off;
  auto saved = write_file(choice_.file, interface + '\n', 0600);
  if (saved) {
    choice_.interface = interface;
    follow_interfaces();
    ports_.url_changed();
  }
  return saved;
}

void LanFront::follow_interfaces() {
  timer_ = loop_.after(interface_check_period, [this] { follow_interfaces(); });
  const bool is_wanted = choice_.is_on() || !ports_.setup_token().empty();
  if (std::exchange(was_wanted_, is_wanted) && !is_wanted) {
    return;  // The answer to the request that has ended it is still on its way.
  }
  auto wanted =
      is_wanted ? dlna::lan_interfaces(last_interface_) : std::vector<dlna::LanInterface>();
  listeners_.remove_if([&](const auto& each) { return std::erase(wanted, each.interface) == 0; });
  std::string problem;
  for (const auto& interface : wanted) {
    if (const auto opened = open(interface); !opened) {
      problem = opened.error().detail + "; stop the program that has the port";
    }
  }
  if (problem.empty() && choice_.is_on() && listeners_.empty()) {
    problem =
        "this machine is in no local network with IPv4: connect it, or name the interface "
        "with --lan";
  }
  if (std::exchange(problem_, problem) != problem && !problem.empty()) {
    logs::warning("lan.waiting", problem);
  }
  if (const auto best = best_origin(); std::exchange(origin_, best) != best) {
    ports_.url_changed();
  }
}

Result<void> LanFront::open(const dlna::LanInterface& interface) {
  http::PublicServerOptions options;
  options.site.cross_origin_paths = {"/rest/", "/cast/"};
  options.site.admit_in_lan = [this, interface](auto& request, const std::string& host) {
    request.is_vpn = !interface.contains(request.peer);
    return admit(interface, request.peer, host);
  };
  options.handler = [this](const http::ExchangePtr& exchange) {
    ports_.handle(exchange, {choice_.is_on(), ports_.setup_token(), port_});
  };
  options.limits.body_bytes_max = gateway::api_body_bytes_max;
  options.limits.long_query_path = "/rest/";
  options.observer = ports_.observer;
  for (auto port = port_;; port += port_step) {
    auto server = std::make_unique<http::PublicServer>(loop_, options);
    const auto bound = server->listen(interface.address, port);
    if (bound) {
      if (std::exchange(port_, port) != port) {
        logs::warning("lan.port_moved", "the usual port for phones is taken, so another is used",
                      {{"port", std::to_string(port)}});
      }
      listeners_.push_back({interface, std::move(server)});
      return {};
    }
    if (bound.error().code != ErrorCode::in_use || !listeners_.empty() || port == port_last) {
      return bound.error();
    }
  }
}

std::string LanFront::best_origin() const {
  if (listeners_.empty()) {
    return {};
  }
  auto host = choice_.host;
  if (host.empty()) {
    const auto routed = listeners_.size() > 1 ? interface_of_default_route() : "";
    const auto best = std::ranges::find_if(
        listeners_, [&](const Listener& each) { return each.interface.name == routed; });
    host = (best == listeners_.end() ? listeners_.front() : *best).interface.address;
  }
  const bool has_port = host.find(':') != std::string::npos && !host.ends_with(']');
  return has_port ? "http://" + host : fmt::format("http://{}:{}", host, port_);
}

std::optional<http::Refusal> LanFront::admit(const dlna::LanInterface& at, const std::string& peer,
                                             const std::string& host) const {
  // Behind a published port, the owner's network is not the one that the interface is in.
  const auto address = AddressRange::parse(peer);
  const bool is_behind_port = !choice_.host.empty() && address && !address->is_public();
  if (!at.contains(peer) && !is_behind_port) {
    return http::Refusal{403, "network_not_served",
                         "This home serves only its own network. If it runs in a container, give "
                         "it the computer's address with --lan-host."};
  }
  if (!is_local_name(host) && host != choice_.host.substr(0, choice_.host.rfind(':'))) {
    return http::Refusal{421, "host_not_served",
                         "This host is not served here. Use the home's IP address, or start the "
                         "home with this name as --lan-host."};
  }
  return std::nullopt;
}

}  // namespace hearth::lan
