#include "nodes/home/reach/address_list.hpp"

#include <algorithm>

namespace hearth::reach {

OwnAddresses classify_addresses(const std::vector<AddressRange>& addresses) {
  OwnAddresses own;
  for (const auto& each : addresses) {
    if (!each.is_dialable()) {
      continue;
    }
    auto text = each.address();
    const bool is_ipv6 = text.find(':') != std::string::npos;
    auto& public_ones = is_ipv6 ? own.public_ipv6 : own.public_ipv4;
    auto& private_ones = is_ipv6 ? own.private_ipv6 : own.private_ipv4;
    (each.is_public() ? public_ones : private_ones).push_back(std::move(text));
  }
  return own;
}

home::AddressesShown list_addresses(const ReachOptions& options, const OwnAddresses& own,
                                    const LeaseState& mapping, const LeaseState& pinhole) {
  using home::PathKind;
  using home::PathObstacle;
  home::AddressesShown shown{
      {}, PathObstacle::no_address, PathObstacle::not_allowed, PathObstacle::not_allowed};
  auto& list = shown.addresses;
  const auto add_up_to = [&](std::size_t size, PathKind kind, const auto& hosts) {
    for (const auto& host : hosts) {
      const home::DirectAddress address{kind, {host, options.port}};
      if (list.size() < size && std::find(list.begin(), list.end(), address) == list.end()) {
        list.push_back(address);
      }
    }
  };
  if (options.allows_internet) {
    if (mapping.is_held()) {
      list.push_back({PathKind::mapped, mapping.endpoint});
    }
    add_up_to(2, PathKind::mapped, own.public_ipv4);
    shown.mapped = list.empty() ? mapping.obstacle : PathObstacle::none;
    const auto ipv4_count = list.size();
    if (pinhole.is_held()) {
      list.push_back({PathKind::ipv6, pinhole.endpoint});
    }
    add_up_to(ipv4_count + 2, PathKind::ipv6, own.public_ipv6);
    shown.ipv6 = list.size() > ipv4_count ? PathObstacle::none : PathObstacle::no_address;
  }
  const auto public_count = list.size();
  add_up_to(home::direct_addresses_max, PathKind::lan, own.private_ipv4);
  add_up_to(home::direct_addresses_max, PathKind::lan, own.private_ipv6);
  shown.lan = list.size() > public_count ? PathObstacle::none : PathObstacle::no_address;
  std::stable_sort(list.begin(), list.end(),
                   [](const auto& left, const auto& right) { return left.kind < right.kind; });
  return shown;
}

}  // namespace hearth::reach
