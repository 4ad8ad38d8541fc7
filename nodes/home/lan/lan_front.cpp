#include "nodes/home/lan/lan_front.hpp"

#include "messages/base/address_range.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/sandbox/find_program.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/dlna/lan_interface.hpp"
#include "nodes/home/lan/app_discovery.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <iterator>
#include <nlohmann/json.hpp>
#include <string_view>
#include <tuple>
#include <utility>

namespace hearth::lan {

namespace {

constexpr Millis interface_check_period{1000};
/// Further homes of one machine take the next ports in these steps, so that bookmarks last.
constexpr std::uint16_t port_step = 100;
constexpr std::uint16_t port_last = usual_port + 9 * port_step;
constexpr const char* address_path = "/lan-address";

/// Strangers cannot register such a name and point it here (DNS rebinding). The exception is
/// whoever holds the public domain fritz.box, under which FRITZ!Box routers name their devices.
bool is_local_name(const std::string& host) {
  constexpr std::array suffixes{".local", ".lan", ".internal", ".home.arpa", ".fritz.box"};
  return AddressRange::parse(host).has_value() || host.find('.') == std::string::npos ||
         std::ranges::any_of(suffixes, [&](const char* each) { return host.ends_with(each); });
}

bool is_tailscale_address(const AddressRange& address) {
  constexpr std::array ranges{"100.64.0.0/10", "fd7a:115c:a1e0::/48"};
  return std::ranges::any_of(ranges, [&address](const char* text) {
    const auto range = AddressRange::parse(text);
    return range && range->contains(address);
  });
}

std::string url_host_of(const ServedAddress& served) {
  return served.is_ipv6() ? "[" + served.address + "]" : served.address;
}

/// Holds the interfaces that were chosen before "off".
std::filesystem::path file_before_off(const LanChoice& choice) {
  return choice.file.string() + "_last";
}

std::string interfaces_in(const std::filesystem::path& file, const std::string& otherwise) {
  LanChoice kept;
  kept.file = file;
  kept.recall();
  return kept.is_on() ? kept.interface : otherwise;
}

std::string last_interfaces_of(const LanChoice& choice) {
  if (choice.is_on()) {
    return choice.interface;
  }
  return interfaces_in(choice.file, interfaces_in(file_before_off(choice), "auto"));
}

Result<void> save_interfaces(const LanChoice& choice, const std::string& interfaces) {
  const auto last = last_interfaces_of(choice);
  if (!read_choice(file_before_off(choice)) ||
      (interfaces == LanChoice::off && last != interfaces_in(file_before_off(choice), "auto"))) {
    HEARTH_TRY(save_choice(file_before_off(choice), last + '\n'));
  }
  return save_choice(choice.file, interfaces + '\n');
}

}  // namespace

LanFront::LanFront(http::EventLoop& loop, LanChoice choice, Ports ports)
    : loop_(loop),
      choice_(std::move(choice)),
      ports_(std::move(ports)),
      last_interface_(last_interfaces_of(choice_)),
      networks_(choice_.file.string() + "_networks.json"),
      known_(std::make_shared<KnownAddress>(choice_.file.string() + "_address.json", networks_)),
      port_(std::clamp(known_->known().port, usual_port, port_last)) {}

Result<void> LanFront::start() {
  const bool is_flag = choice_.is_given && choice_.fixed_by.empty();
  auto saved = is_flag ? save_interfaces(choice_, choice_.interface) : Result<void>();
  if (saved) {
    networks_.choose(choice_.is_on() ? choice_.interface : "",
                     dlna::ApprovedNetworks::Occasion::start);
    follow_interfaces();
  }
  return saved;
}

Result<void> LanFront::choose(const std::string& interfaces) {
  HEARTH_TRY(save_interfaces(choice_, interfaces));
  choice_.interface = interfaces;
  if (choice_.is_on()) {
    last_interface_ = interfaces;
  }
  networks_.choose(choice_.is_on() ? interfaces : "", dlna::ApprovedNetworks::Occasion::request);
  dropped_.clear();
  const auto wanted = look_up_interfaces();
  for (auto next = listeners_.begin(); next != listeners_.end();) {
    const auto each = next++;
    if (std::ranges::count(wanted, each->interface.address, &ServedAddress::address) == 0) {
      dropped_.splice(dropped_.end(), listeners_, each);
    }
  }
  follow_interfaces();
  ports_.url_changed();
  return {};
}

std::vector<ServedAddress> LanFront::look_up_interfaces() {
  std::vector<ServedAddress> found;
  missing_.clear();
  for (const auto& name : interface_names(last_interface_)) {
    const auto addresses = addresses_of(name);
    if (addresses.empty() && name != "auto") {
      missing_.push_back(name);
    }
    for (const auto& each : addresses) {
      const auto same = std::ranges::find(found, each.address, &ServedAddress::address);
      if (same == found.end()) {
        found.push_back(each);
      } else if (each.is_vpn) {
        *same = each;
      }
    }
  }
  return found;
}

void LanFront::follow_interfaces() {
  timer_ = loop_.after(interface_check_period, [this] {
    dropped_.clear();
    follow_interfaces();
  });
  if (choice_.interface == "127.0.0.1") {
    discovery_.reset();  // Its port would be open to every network, and no TV is on the loopback.
  } else if (!choice_.is_on() || !sandbox::find_program("jellyfin").empty()) {
    // Jellyfin binds the port once and without sharing it, so it must be free whenever that starts.
    yields_discovery_ = choice_.is_on();
    discovery_.reset();
  } else if (!discovery_) {
    yields_discovery_ = false;
    discovery_ = answer_app_discovery(
        loop_, ports_.server_id, [this](const auto& peer) { return origin_for_neighbour(peer); },
        [this] { yields_discovery_ = true; });
  }
  const bool is_wanted = choice_.is_on() || !ports_.setup_token().empty();
  if (std::exchange(was_wanted_, is_wanted) && !is_wanted) {
    return;  // The answer to the request that has ended it is still on its way.
  }
  auto wanted = is_wanted ? look_up_interfaces() : std::vector<ServedAddress>();
  listeners_.remove_if([&](const auto& each) { return std::erase(wanted, each.interface) == 0; });
  std::string problem;
  for (const auto& interface : wanted) {
    // An IPv6 address cannot be bound while the kernel checks that it is unique.
    const auto opened = open(interface);
    if (!opened && (!interface.is_ipv6() || opened.error().code == ErrorCode::in_use)) {
      problem = opened.error().detail + "; stop the program that has the port";
    }
  }
  const auto offered = addresses_for_phones();
  if (problem.empty() && choice_.is_on() && offered.empty() && !missing_.empty()) {
    problem =
        fmt::format("the interface {} has no address: connect it, or name another with home.lan",
                    missing_.front());
  } else if (problem.empty() && choice_.is_on() && offered.empty()) {
    problem =
        "this machine is in no local network with IPv4: connect it, or name the interface "
        "with home.lan";
  }
  if (std::exchange(problem_, problem) != problem && !problem.empty()) {
    logs::warning("lan.waiting", problem);
  }
  if (const auto best = offered.empty() ? "" : origin_at(offered.front());
      std::exchange(origin_, best) != best) {
    ports_.url_changed();
  }
  follow_address(offered);
}

void LanFront::follow_address(const std::vector<ServedAddress>& offered) {
  // No router gives out the address of a container or a VPN.
  const auto is_from_router = [this](const ServedAddress& each) {
    return choice_.host.empty() && !each.is_vpn;
  };
  std::vector<dlna::LanInterface> lans;
  for (const auto& [each, server] : listeners_) {
    if (choice_.is_on() && is_from_router(each)) {
      std::ranges::copy(dlna::lan_interfaces(each.address), std::back_inserter(lans));
    }
  }
  networks_.follow(lans);
  if (url().empty()) {
    known_->compare({});
    return;
  }
  const auto& known = known_->known().address;
  LanAddress current{last_interface_, {}, port_};
  for (const auto& each : offered) {
    if (is_from_router(each) && (current.address.empty() || each.address == known)) {
      current.address = each.address;
    }
  }
  known_->compare(current);
}

std::string LanFront::setup_url() const {
  const auto token = ports_.setup_token();
  return token.empty() || origin_.empty() ? "" : origin_ + "/login?token=" + token;
}

/// Only a phone can tell whether the name leads it here: it may lack multicast DNS, or another
/// computer may have the name. So its page asks this at the address and at the name, and compares.
http::Response LanFront::describe_address(const http::Request& request) const {
  nlohmann::ordered_json json{{"id", ports_.server_id}};
  // A VPN may lead a phone to the wifi's address from anywhere, but carries no multicast DNS.
  if (is_there(avahi_socket) && choice_.host.empty() && vpn_url().empty() && missing_.empty() &&
      "http://" + request.host == origin_) {
    json["nameUrl"] = fmt::format("http://{}:{}", local_name(), port_);
  }
  auto response = gateway::ok(json);
  response.fields.set("access-control-allow-origin", origin_);
  return response;
}

Result<void> LanFront::open(const ServedAddress& interface) {
  http::PublicServerOptions options;
  options.site.cross_origin_paths = {"/rest/", "/cast/", address_path};
  options.site.is_open_to_local_pages = ports_.is_open_to_local_pages;
  options.site.admit_in_lan = [this, interface](auto& request, const std::string& host) {
    return admit(interface, request, host);
  };
  options.handler = [this](const http::ExchangePtr& exchange) {
    if (exchange->request().path == address_path) {
      exchange->respond(describe_address(exchange->request()));
    } else {
      ports_.handle(exchange, {choice_.is_on(), ports_.setup_token(), port_});
    }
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
    if (bound.error().code != ErrorCode::in_use || !listeners_.empty() || port >= port_last) {
      return bound.error();
    }
  }
}

/// Containers may call the home at their bridge, but its address is of no use to a phone.
std::vector<ServedAddress> LanFront::addresses_for_phones() const {
  const auto chosen = interface_names(last_interface_);
  std::vector<ServedAddress> found;
  for (const auto& [each, server] : listeners_) {
    if (!choice_.host.empty() || !dlna::is_inner_bridge(each.name) ||
        std::ranges::count(chosen, each.name) + std::ranges::count(chosen, each.address) != 0) {
      found.push_back(each);
    }
  }
  // Every phone of the household is on the wifi, but only some are in the VPN.
  std::ranges::stable_sort(found, {}, [](const ServedAddress& each) {
    return std::tuple(each.is_vpn, each.is_ipv6(), dlna::remoteness_of({each.name, each.address}));
  });
  return found;
}

std::string LanFront::origin_at(const ServedAddress& served) const {
  const auto host = choice_.host.empty() ? url_host_of(served) : choice_.host;
  const bool has_port = host.find(':') != std::string::npos && !host.ends_with(']');
  return has_port ? "http://" + host : fmt::format("http://{}:{}", host, port_);
}

std::string LanFront::origin_for_neighbour(const std::string& peer) const {
  const auto address = AddressRange::parse(peer);
  for (const auto& [interface, server] : listeners_) {
    if (address && !interface.is_vpn && interface.subnet.contains(*address) &&
        (!choice_.host.empty() || networks_.allows(interface.address))) {
      return choice_.host.empty() ? fmt::format("http://{}:{}", interface.address, port_) : origin_;
    }
  }
  return {};
}

std::string LanFront::vpn_url() const {
  const auto best = std::ranges::min_element(listeners_, {}, [](const Listener& each) {
    return std::pair(!each.interface.is_vpn, each.interface.is_ipv6());
  });
  if (!choice_.is_on() || best == listeners_.end() || !best->interface.is_vpn) {
    return {};
  }
  return fmt::format("http://{}:{}", url_host_of(best->interface), port_);
}

std::optional<http::Refusal> LanFront::admit(const ServedAddress& at, http::Request& request,
                                             const std::string& host) const {
  const auto address = AddressRange::parse(request.peer);
  const bool is_neighbour = !at.is_vpn && address && at.subnet.contains(*address);
  // A VPN that routes the home's subnet leads to the wifi's address too, so `at` does not matter.
  const bool is_in_vpn = !is_neighbour && std::ranges::any_of(listeners_, [&](const auto& each) {
    return each.interface.is_vpn && is_behind(each.interface, request.peer);
  });
  // Behind a published port, the owner's network is not the one that the interface is in.
  const bool is_behind_port =
      !choice_.host.empty() && address && (choice_.admits_any_caller || !address->is_public());
  if (!is_neighbour && !is_in_vpn && !is_behind_port && !choice_.host.empty()) {
    return http::Refusal{
        403, "network_not_served",
        fmt::format(
            "This home serves only private networks, and sees you at {}. "
            "Docker Desktop can give every caller such an address. In that case, and if the "
            "internet cannot reach this port, set home.lan_any_caller, which is "
            "ANY_CALLER=true in the .env of compose.yaml.",
            request.peer)};
  }
  if (!is_neighbour && !is_in_vpn && !is_behind_port) {
    return http::Refusal{
        403, "network_not_served",
        "This home serves only its own network. For a VPN, add its interface, as "
        "in home.lan=auto,tailscale0. If the home runs in a container, give it the "
        "computer's address with home.lan_host."};
  }
  // A container cannot see its host's VPN, so behind a published port only the address tells.
  request.is_vpn = is_in_vpn || (!is_neighbour && is_tailscale_address(*address));
  // Tailscale alone decides where the names of its MagicDNS lead.
  const bool is_magic_name = is_in_vpn && host.ends_with(".ts.net");
  if (!is_local_name(host) && !is_magic_name &&
      host != choice_.host.substr(0, choice_.host.rfind(':'))) {
    return http::Refusal{421, "host_not_served",
                         "This host is not served here. Use the home's IP address, or start the "
                         "home with this name as home.lan_host."};
  }
  return std::nullopt;
}

}  // namespace hearth::lan
