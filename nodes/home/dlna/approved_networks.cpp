#include "nodes/home/dlna/approved_networks.hpp"

#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/files/unique_fd.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/common/support/text/tolerant_json.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <netinet/in.h>
#include <nlohmann/json.hpp>
#include <set>
#include <sys/socket.h>
#include <utility>

namespace hearth::dlna {

namespace {

constexpr std::size_t approved_networks_max = 64;
/// A service may start before DHCP has answered, as after a power cut that restarts the router too.
constexpr Millis first_network_patience = std::chrono::minutes(2);
/// The kernel gives up on ARP after three seconds.
constexpr Millis router_patience{3000};
/// After so long a gap between two looks, the computer has slept and may have been carried away.
constexpr Millis sleep_gap_min{5000};
constexpr unsigned looks_between_probes = 5;

bool is_loopback_address(const std::string& address) {
  return address.starts_with("127.");
}

/// Empty if no default route of the interface has a router.
std::string router_of(const LanInterface& lan) {
  const auto device = lan.name.substr(0, lan.name.find(':'));  // An address may have a label.
  for (const auto& route : default_routes()) {
    if (route.interface == device && route.router != "0.0.0.0") {
      return route.router;
    }
  }
  return {};
}

/// The kernel learns a MAC address, and notices another one, only while it sends there. An empty
/// datagram to the discard port makes it do so, and needs no privilege.
void probe_router(const LanInterface& lan, const std::string& router) {
  constexpr std::uint16_t discard_port = 9;
  sockaddr_in target{};
  target.sin_family = AF_INET;
  target.sin_port = htons(discard_port);
  ::inet_pton(AF_INET, router.c_str(), &target.sin_addr);
  const UniqueFd probe(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  if (!probe) {
    return;
  }
  const std::uint32_t index = htonl(lan.index);
  ::setsockopt(probe.get(), IPPROTO_IP, IP_UNICAST_IF, &index, sizeof index);
  ::sendto(probe.get(), "", 0, 0, reinterpret_cast<const sockaddr*>(&target), sizeof target);
}

/// Empty while the router does not answer. Without a router, only the interface tells networks
/// with one subnet apart.
std::string network_id(const LanInterface& lan, bool probes) {
  const auto router = router_of(lan);
  if (router.empty()) {
    return fmt::format("{} on {}", subnet_of(lan), lan.name);
  }
  auto mac = mac_of(lan.name, router);
  if (mac.empty() || probes) {
    probe_router(lan, router);
    mac = mac_of(lan.name, router);
  }
  return mac.empty() ? "" : fmt::format("{} via {}", subnet_of(lan), mac);
}

/// Returns whether `id` is new among `approved`.
bool add_network(std::vector<std::string>& approved, const std::string& id) {
  if (id.empty() || std::ranges::count(approved, id) != 0) {
    return false;
  }
  approved.push_back(id);
  while (approved.size() > approved_networks_max) {
    approved.erase(approved.begin());
  }
  return true;
}

}  // namespace

ApprovedNetworks::ApprovedNetworks(std::filesystem::path file) : file_(std::move(file)) {
  const auto json = input::json_or_null<nlohmann::json>(choice_or_fallback(file_));
  interfaces_ = tolerant::text_in(json, "interfaces");
  for (const auto& id : tolerant::list_in(json, "networks")) {
    approved_.push_back(id.is_string() ? id.get<std::string>() : "");
  }
}

void ApprovedNetworks::choose(const std::string& interfaces, Occasion occasion) {
  const bool is_new = std::exchange(interfaces_, interfaces) != interfaces;
  // A file that cannot be used does not tell whether the service was on before.
  if (!is_new || (occasion == Occasion::start && !read_choice(file_))) {
    return;
  }
  present_.clear();
  awaits_network_ = occasion == Occasion::start;
  approves_until_ = wall_now() + first_network_patience;
  static_cast<void>(save(approved_));  // A full disk must not keep the home from playing.
}

ApprovedNetworks::Network ApprovedNetworks::look_at(const LanInterface& lan, bool probes) const {
  Network found{lan, network_id(lan, probes), wall_now(), link_changes_of(lan)};
  const auto last = std::ranges::find(present_, lan, &Network::lan);
  if (last == present_.end() || found.seen_at - followed_at_ >= sleep_gap_min) {
    return found;
  }
  const bool has_stayed = last->link_changes == found.link_changes;
  found.is_chosen = has_stayed && last->is_chosen;
  // After a change of access points, the kernel asks for the router again, which must cut no film.
  const bool is_same = has_stayed || found.seen_at - last->seen_at < router_patience;
  return is_same && !last->id.empty() && !found.id.contains(" via ") ? *last : found;
}

void ApprovedNetworks::follow(const std::vector<LanInterface>& lans) {
  const bool probes = ++looks_ % looks_between_probes == 0;
  std::vector<Network> found;
  for (const auto& lan : lans) {
    if (!is_loopback_address(lan.address)) {
      found.push_back(look_at(lan, probes));
    }
  }
  present_ = std::move(found);
  followed_at_ = wall_now();
  approve_chosen_networks(followed_at_);
  const bool is_waiting = knows_all_routers() && !waiting().empty();
  if (!std::exchange(was_waiting_, is_waiting) && is_waiting) {
    logs::warning("lan.new_network",
                  "TVs do not find Hearth in this network, because it is not approved: if it is "
                  "yours, run `hearth network approve`");
  }
}

void ApprovedNetworks::approve_chosen_networks(WallTime now) {
  const bool chooses_all = now < approves_until_;
  bool has_news = false;
  for (auto& each : present_) {
    each.is_chosen = each.is_chosen || chooses_all;
    if (!each.id.empty() && std::exchange(each.is_chosen, false)) {
      has_news = add_network(approved_, each.id) || has_news;
    }
  }
  if (has_news) {
    static_cast<void>(save(approved_));
  }
  const auto is_connected = [](const Network& each) { return !is_inner_bridge(each.lan.name); };
  if (chooses_all && (!awaits_network_ || std::ranges::any_of(present_, is_connected))) {
    approves_until_ = {};
  }
}

bool ApprovedNetworks::is_approved(const Network& network) const {
  return network.is_chosen ||
         (!network.id.empty() && std::ranges::count(approved_, network.id) != 0);
}

bool ApprovedNetworks::knows_all_routers() const {
  return std::ranges::none_of(present_, [](const Network& each) { return each.id.empty(); });
}

bool ApprovedNetworks::allows(const std::string& own_address) const {
  const auto is_open = [&](const Network& each) {
    if (each.lan.address != own_address) {
      return true;
    }
    return is_approved(each) && ((!each.id.empty() && network_id(each.lan, false) == each.id) ||
                                 is_approved(look_at(each.lan, false)));
  };
  const auto has_address = [&](const Network& each) { return each.lan.address == own_address; };
  return is_loopback_address(own_address) ||
         (std::ranges::any_of(present_, has_address) && std::ranges::all_of(present_, is_open));
}

std::string ApprovedNetworks::waiting() const {
  std::set<std::string> subnets;
  for (const auto& each : present_) {
    // The bridges of containers come and go, and have no TV that would be missed.
    if (!is_approved(each) && !is_inner_bridge(each.lan.name)) {
      const auto subnet = subnet_of(each.lan);
      subnets.insert(subnet.substr(0, subnet.find('/')));
    }
  }
  return fmt::format("{}", fmt::join(subnets, ", "));
}

Result<void> ApprovedNetworks::approve() {
  auto approved = approved_;
  for (const auto& each : present_) {
    add_network(approved, each.id);
  }
  if (approved != approved_) {
    HEARTH_TRY(save(approved));
    approved_ = std::move(approved);
  }
  if (!knows_all_routers()) {
    return Error{ErrorCode::unreachable,
                 "the router does not answer, and a network is known by its router: check it, and "
                 "try again"};
  }
  return {};
}

Result<void> ApprovedNetworks::forget() {
  approved_.clear();
  for (auto& each : present_) {
    each.is_chosen = false;
  }
  approves_until_ = {};
  return save(approved_);
}

Result<void> ApprovedNetworks::save(const std::vector<std::string>& approved) const {
  const nlohmann::ordered_json json{
      {"version", 1}, {"interfaces", interfaces_}, {"networks", approved}};
  return save_choice(file_, input::dump_json(json) + "\n");
}

}  // namespace hearth::dlna
