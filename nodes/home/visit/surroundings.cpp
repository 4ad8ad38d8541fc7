#include "nodes/home/visit/surroundings.hpp"

#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <chrono>
#include <cstring>
#include <ctime>
#include <fmt/format.h>
#include <net/if_arp.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <vector>

namespace hearth::visit {

namespace {

std::string dotted(in_addr address) {
  std::array<char, INET_ADDRSTRLEN> text{};
  ::inet_ntop(AF_INET, &address, text.data(), text.size());
  return text.data();
}

std::string subnet_of(const dlna::LanInterface& lan) {
  in_addr address{};
  ::inet_pton(AF_INET, lan.address.c_str(), &address);
  address.s_addr &= htonl(static_cast<std::uint32_t>(~0ULL << (32U - lan.prefix)));
  return fmt::format("{}/{}", dotted(address), lan.prefix);
}

}  // namespace

Moment current_moment() {
  using std::chrono::floor;
  timespec boot{};
  ::clock_gettime(CLOCK_BOOTTIME, &boot);
  return {std::chrono::seconds(boot.tv_sec) + floor<Millis>(std::chrono::nanoseconds(boot.tv_nsec)),
          wall_now()};
}

Result<dlna::LanInterface> choose_lan(const std::string& choice) {
  if (const auto exists = dlna::check_interface(choice); !exists) {
    return exists.error();
  }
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
      network.subnet = subnet_of(each);
    }
  }
  const auto routes = dlna::default_routes();
  if (const auto route = std::ranges::find(routes, lan.name, &dlna::DefaultRoute::interface);
      route != routes.end()) {
    network.router_mac = mac_of(lan.name, route->router);
  }
  return network;
}

std::string mac_of(const std::string& interface, const std::string& address) {
  sockaddr_in peer{};
  peer.sin_family = AF_INET;
  ::inet_pton(AF_INET, address.c_str(), &peer.sin_addr);
  arpreq request{};
  std::memcpy(&request.arp_pa, &peer, sizeof peer);
  interface.copy(request.arp_dev, sizeof request.arp_dev - 1);
  const UniqueFd probe(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  if (::ioctl(probe.get(), SIOCGARP, &request) != 0 || (request.arp_flags & ATF_COM) == 0) {
    return {};
  }
  std::array<std::uint8_t, 6> mac{};
  std::memcpy(mac.data(), request.arp_ha.sa_data, mac.size());
  return fmt::format("{:02x}", fmt::join(mac, ":"));
}

bool is_ipv4(const std::string& text) {
  in_addr address{};
  return ::inet_pton(AF_INET, text.c_str(), &address) == 1;
}

}  // namespace hearth::visit
