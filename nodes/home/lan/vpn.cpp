#include "nodes/home/lan/vpn.hpp"

#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/home/dlna/lan_interface.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <fmt/format.h>
#include <ifaddrs.h>
#include <memory>
#include <net/if.h>
#include <netdb.h>
#include <netinet/in.h>
#include <numeric>
#include <span>
#include <sys/socket.h>

namespace hearth::lan {

namespace {

/// Precondition: it is an address of IPv4 or IPv6.
std::string numeric_host_of(const sockaddr& address) {
  std::array<char, NI_MAXHOST> text{};
  const socklen_t size = address.sa_family == AF_INET ? sizeof(sockaddr_in) : sizeof(sockaddr_in6);
  ::getnameinfo(&address, size, text.data(), NI_MAXHOST, nullptr, 0, NI_NUMERICHOST);
  return text.data();
}

int prefix_of(const sockaddr& mask) {
  if (mask.sa_family == AF_INET) {
    return std::popcount(reinterpret_cast<const sockaddr_in&>(mask).sin_addr.s_addr);
  }
  const std::span bytes(reinterpret_cast<const sockaddr_in6&>(mask).sin6_addr.s6_addr);
  return std::accumulate(bytes.begin(), bytes.end(), 0,
                         [](int sum, std::uint8_t byte) { return sum + std::popcount(byte); });
}

ServedAddress served_address(const std::string& name, const std::string& address, int prefix,
                             bool is_vpn) {
  const auto subnet = AddressRange::parse(fmt::format("{}/{}", address, prefix));
  return {name, address, subnet.value_or(AddressRange()), is_vpn};
}

/// The addresses of tunnels, and with `with_lone_addresses` those whose subnet has no other host.
std::vector<ServedAddress> tunnel_addresses(bool with_lone_addresses) {
  ifaddrs* first = nullptr;
  const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> list(
      ::getifaddrs(&first) == 0 ? first : nullptr, ::freeifaddrs);
  std::vector<ServedAddress> found;
  for (const auto* each = list.get(); each != nullptr; each = each->ifa_next) {
    if (each->ifa_addr == nullptr || each->ifa_netmask == nullptr ||
        (each->ifa_addr->sa_family != AF_INET && each->ifa_addr->sa_family != AF_INET6) ||
        (each->ifa_flags & (IFF_UP | IFF_LOOPBACK)) != IFF_UP) {
      continue;
    }
    const auto address = numeric_host_of(*each->ifa_addr);
    const int prefix = prefix_of(*each->ifa_netmask);
    // DHCPv6 gives ordinary networks a /128, so only IPv4 tells by its prefix.
    const bool is_tunnel =
        (each->ifa_flags & IFF_POINTOPOINT) != 0 || is_vpn_name(each->ifa_name) ||
        (with_lone_addresses && each->ifa_addr->sa_family == AF_INET && prefix == 32);
    const bool is_link_local = address.find('%') != std::string::npos;
    if (is_tunnel && !is_link_local) {
      found.push_back(served_address(each->ifa_name, address, prefix, true));
    }
  }
  std::ranges::stable_sort(found, {}, &ServedAddress::is_ipv6);
  return found;
}

/// The address from which the kernel would send to `peer`. Connecting a UDP socket sends nothing,
/// and follows policy routing, which Tailscale and wg-quick use.
std::string source_address_for(const std::string& peer) {
  addrinfo hints{};
  hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
  hints.ai_socktype = SOCK_DGRAM;
  addrinfo* parsed = nullptr;
  if (::getaddrinfo(peer.c_str(), "9", &hints, &parsed) != 0) {
    return {};
  }
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> target(parsed, ::freeaddrinfo);
  const UniqueFd probe(::socket(target->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  sockaddr_storage storage{};
  auto* source = reinterpret_cast<sockaddr*>(&storage);
  socklen_t size = sizeof(storage);
  if (!probe || ::connect(probe.get(), target->ai_addr, target->ai_addrlen) != 0 ||
      ::getsockname(probe.get(), source, &size) != 0) {
    return {};
  }
  return numeric_host_of(*source);
}

}  // namespace

bool is_vpn_name(const std::string& name) {
  return name.starts_with("tailscale") || name.starts_with("wg");
}

std::vector<ServedAddress> addresses_of(const std::string& choice) {
  auto found = tunnel_addresses(true);
  std::erase_if(found, [&choice](const ServedAddress& each) {
    return each.name != choice && each.address != choice;
  });
  for (const auto& each : dlna::lan_interfaces(choice)) {
    if (!is_vpn_name(each.name) &&
        std::ranges::count(found, each.address, &ServedAddress::address) == 0) {
      found.push_back(
          served_address(each.name, each.address, static_cast<int>(each.prefix), false));
    }
  }
  return found;
}

std::vector<std::string> available_vpns() {
  std::vector<std::string> names;
  for (const auto& each : tunnel_addresses(false)) {
    // A tunnel with a public address, such as PPPoE, is the way to the internet.
    if (!each.subnet.is_public() && std::ranges::count(names, each.name) == 0) {
      names.push_back(each.name);
    }
  }
  return names;
}

/// Linux takes a packet for any of its addresses on any interface, so the address that was called
/// proves nothing. The route does, because a TCP handshake needs the answers to arrive.
bool is_behind(const ServedAddress& vpn, const std::string& peer) {
  const auto address = AddressRange::parse(peer);
  return address && (vpn.subnet.contains(*address) ||
                     (!address->is_public() && source_address_for(peer) == vpn.address));
}

}  // namespace hearth::lan
