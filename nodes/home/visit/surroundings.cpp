#include "nodes/home/visit/surroundings.hpp"

#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <chrono>
#include <ctime>
#include <fmt/format.h>
#include <sys/socket.h>
#include <vector>

namespace hearth::visit {

Moment current_moment() {
  using std::chrono::floor;
  timespec boot{};
  ::clock_gettime(CLOCK_BOOTTIME, &boot);
  return {std::chrono::seconds(boot.tv_sec) + floor<Millis>(std::chrono::nanoseconds(boot.tv_nsec)),
          wall_now()};
}

Result<dlna::LanInterface> choose_lan(const std::string& choice) {
  HEARTH_TRY(dlna::check_interface(choice));
  const auto lans = dlna::lan_interfaces(choice);
  if (lans.empty()) {
    return Error{ErrorCode::unreachable,
                 fmt::format("the interface \"{}\" has no IPv4 address in a LAN: join the network, "
                             "or name another with --interface",
                             choice)};
  }
  const auto is_first = [&lans](const auto& each) { return each.index == lans.front().index; };
  if (std::ranges::all_of(lans, is_first)) {
    return lans.front();
  }
  for (const auto& route : dlna::default_routes()) {
    if (const auto found = std::ranges::find(lans, route.interface, &dlna::LanInterface::name);
        found != lans.end()) {
      return *found;
    }
  }
  std::string detail = "this computer is in several networks; choose one with --interface:";
  for (const auto& each : lans) {
    detail += fmt::format(" {} ({})", each.name, each.address);
  }
  return Error{ErrorCode::value_invalid, detail};
}

Network current_network(const dlna::LanInterface& lan) {
  Network network;
  for (const auto& each : dlna::lan_interfaces(lan.name)) {
    if (network.subnet.empty() || lan.contains(each.address)) {
      network.subnet = dlna::subnet_of(each);
    }
  }
  const auto routes = dlna::default_routes();
  if (const auto route = std::ranges::find(routes, lan.name, &dlna::DefaultRoute::interface);
      route != routes.end()) {
    network.router_mac = dlna::mac_of(lan.name, route->router);
  }
  return network;
}

bool is_ipv4(const std::string& text) {
  in_addr address{};
  return ::inet_pton(AF_INET, text.c_str(), &address) == 1;
}

}  // namespace hearth::visit
