#include "nodes/home/dlna/lan_interface.hpp"

#include "nodes/common/support/files/unique_fd.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <bit>
#include <cstring>
#include <fmt/format.h>
#include <fstream>
#include <ifaddrs.h>
#include <linux/rtnetlink.h>
#include <memory>
#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <set>
#include <sstream>
#include <sys/ioctl.h>
#include <utility>

namespace hearth::dlna {

namespace {

std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> system_addresses() {
  ifaddrs* list = nullptr;
  return {::getifaddrs(&list) == 0 ? list : nullptr, ::freeifaddrs};
}

bool is_in_subnet(const char* address, const char* network, unsigned prefix) {
  in_addr left{};
  in_addr right{};
  return ::inet_pton(AF_INET, address, &left) == 1 && ::inet_pton(AF_INET, network, &right) == 1 &&
         std::countl_zero(ntohl(left.s_addr ^ right.s_addr)) >= static_cast<int>(prefix);
}

/// RFC 1918, and the link-local addresses of RFC 3927.
bool is_private(const char* address) {
  return is_in_subnet(address, "10.0.0.0", 8) || is_in_subnet(address, "172.16.0.0", 12) ||
         is_in_subnet(address, "192.168.0.0", 16) || is_in_subnet(address, "169.254.0.0", 16);
}

const in_addr& ipv4_of(const sockaddr* address) {
  return reinterpret_cast<const sockaddr_in*>(address)->sin_addr;
}

}  // namespace

bool LanInterface::contains(const std::string& peer) const {
  return is_in_subnet(peer.c_str(), address.c_str(), prefix);
}

std::vector<LanInterface> lan_interfaces(std::string_view choice) {
  // IFF_LOWER_UP, which glibc does not define. IFF_RUNNING follows it up to a second later.
  constexpr unsigned has_carrier = 1U << 16U;
  std::vector<LanInterface> found;
  const auto list = system_addresses();
  for (const auto* each = list.get(); each != nullptr; each = each->ifa_next) {
    if (each->ifa_addr == nullptr || each->ifa_addr->sa_family != AF_INET ||
        (each->ifa_flags & (has_carrier | IFF_RUNNING)) == 0) {
      continue;
    }
    std::array<char, INET_ADDRSTRLEN> address{};
    ::inet_ntop(AF_INET, &ipv4_of(each->ifa_addr), address.data(), address.size());
    const bool is_lan =
        (each->ifa_flags & (IFF_MULTICAST | IFF_LOOPBACK | IFF_POINTOPOINT)) == IFF_MULTICAST;
    if (choice == "auto" ? is_lan && is_private(address.data())
                         : choice == each->ifa_name || choice == address.data()) {
      found.push_back({each->ifa_name, address.data(),
                       static_cast<unsigned>(std::popcount(ipv4_of(each->ifa_netmask).s_addr)),
                       ::if_nametoindex(each->ifa_name)});
    }
  }
  return found;
}

std::vector<DefaultRoute> default_routes() {
  std::vector<DefaultRoute> routes;
  std::ifstream table("/proc/thread-self/net/route");
  for (std::string line; std::getline(table, line);) {
    std::istringstream fields(line);
    std::string interface;
    std::string destination;
    in_addr router{};
    if (fields >> interface >> destination >> std::hex >> router.s_addr &&
        destination == "00000000") {
      std::array<char, INET_ADDRSTRLEN> text{};
      ::inet_ntop(AF_INET, &router, text.data(), text.size());
      routes.push_back({interface, text.data()});
    }
  }
  return routes;
}

std::string subnet_of(const LanInterface& lan) {
  in_addr address{};
  ::inet_pton(AF_INET, lan.address.c_str(), &address);
  address.s_addr &= htonl(static_cast<std::uint32_t>(~0ULL << (32U - lan.prefix)));
  std::array<char, INET_ADDRSTRLEN> text{};
  ::inet_ntop(AF_INET, &address, text.data(), text.size());
  return fmt::format("{}/{}", text.data(), lan.prefix);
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

/// It asks by rtnetlink(7), because sysfs may show the interfaces of another network namespace.
std::uint32_t link_changes_of(const LanInterface& lan) {
  struct {
    nlmsghdr header;
    ifinfomsg link;
  } request{};
  request.header.nlmsg_len = sizeof request;
  request.header.nlmsg_type = RTM_GETLINK;
  request.header.nlmsg_flags = NLM_F_REQUEST;
  request.link.ifi_index = static_cast<int>(lan.index);
  const UniqueFd kernel(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_ROUTE));
  if (kernel.get() < 0) {
    return 0;
  }
  ::send(kernel.get(), &request, sizeof request, 0);
  std::array<char, 8192> answer{};
  const auto size = ::recv(kernel.get(), answer.data(), answer.size(), MSG_DONTWAIT);
  std::memcpy(&request, answer.data(), sizeof request);
  // Attributes follow a head like that of the request.
  struct {
    rtattr head;
    std::uint32_t number;
  } attribute{};
  for (auto at = sizeof request;
       request.header.nlmsg_type == RTM_NEWLINK && std::cmp_less_equal(at + sizeof attribute, size);
       at += std::max<std::size_t>(RTA_ALIGN(attribute.head.rta_len), sizeof(rtattr))) {
    std::memcpy(&attribute, &answer.at(at), sizeof attribute);
    if (attribute.head.rta_type == IFLA_CARRIER_CHANGES) {
      return attribute.number;
    }
  }
  return 0;
}

bool is_inner_bridge(const std::string& name) {
  constexpr std::array bridge_prefixes{"docker",  "br-",   "podman", "cni",   "lxcbr",   "lxdbr",
                                       "incusbr", "virbr", "veth",   "vmnet", "vboxnet", "flannel"};
  return std::ranges::any_of(bridge_prefixes,
                             [&name](const char* prefix) { return name.starts_with(prefix); }) &&
         std::ranges::count(default_routes(), name, &DefaultRoute::interface) == 0;
}

std::size_t remoteness_of(const LanInterface& lan) {
  const auto routes = default_routes();
  const auto route = std::ranges::find(routes, lan.name, &DefaultRoute::interface);
  if (route != routes.end()) {
    return static_cast<std::size_t>(route - routes.begin());
  }
  const bool is_link_local = is_in_subnet(lan.address.c_str(), "169.254.0.0", 16);
  return routes.size() + (is_inner_bridge(lan.name) ? 2U : is_link_local ? 1U : 0U);
}

Result<void> check_interface(std::string_view choice) {
  std::set<std::string_view> names;
  const auto list = system_addresses();
  for (const auto* each = list.get(); each != nullptr; each = each->ifa_next) {
    names.insert(each->ifa_name);
  }
  if (choice == "auto" || names.contains(choice) || !lan_interfaces(choice).empty()) {
    return {};
  }
  return Error{ErrorCode::not_found,
               fmt::format("there is no network interface '{}'; use auto or one of: {}", choice,
                           fmt::join(names, ", "))};
}

}  // namespace hearth::dlna
