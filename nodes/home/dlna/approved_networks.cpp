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

void ApprovedNetworks::follow(const std::vector<LanInterface>& lans) {
  const auto now = wall_now();
  const auto before = std::exchange(present_, {});
  const bool probes = ++looks_ % looks_between_probes == 0;
  for (const auto& lan : lans) {
    if (is_loopback_address(lan.address)) {
      continue;
    }
    const Network found{lan, network_id(lan, probes), now};
    // The kernel may be asking for the router's address again, which must not cut a film.
    const auto last = std::ranges::find(before, lan, &Network::lan);
    const bool keeps_last =
        found.id.empty() && last != before.end() && now - last->seen_at < router_patience;
    present_.push_back(keeps_last ? *last : found);
  }
  if (now < approves_until_) {
    approve_first_networks(now);
  }
  const bool is_waiting = knows_all_routers() && !waiting().empty();
  if (!std::exchange(was_waiting_, is_waiting) && is_waiting) {
    logs::warning("lan.new_network",
                  "TVs do not find Hearth in this network, because it is not approved: if it is "
                  "yours, run `hearth network approve`");
  }
}

void ApprovedNetworks::approve_first_networks(WallTime now) {
  const bool is_connected = std::ranges::any_of(
      present_, [](const Network& each) { return !is_inner_bridge(each.lan.name); });
  if (auto approved = with_present(); approved != approved_) {
    approved_ = std::move(approved);
    static_cast<void>(save(approved_));
  }
  if (is_connected || !awaits_network_) {
    approves_until_ =
        knows_all_routers() ? WallTime{} : std::min(approves_until_, now + router_patience);
  }
}

bool ApprovedNetworks::is_approved(const Network& network) const {
  return !network.id.empty() && std::ranges::count(approved_, network.id) != 0;
}

bool ApprovedNetworks::knows_all_routers() const {
  return std::ranges::none_of(present_, [](const Network& each) { return each.id.empty(); });
}

bool ApprovedNetworks::allows(const std::string& own_address) const {
  const auto is_open = [&](const Network& each) {
    if (each.lan.address != own_address) {
      return true;
    }
    const auto id = is_approved(each) ? network_id(each.lan, false) : "";
    return is_approved(each) && (id.empty() || id == each.id);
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

std::vector<std::string> ApprovedNetworks::with_present() const {
  auto approved = approved_;
  for (const auto& each : present_) {
    if (!each.id.empty() && std::ranges::count(approved, each.id) == 0) {
      approved.push_back(each.id);
    }
  }
  while (approved.size() > approved_networks_max) {
    approved.erase(approved.begin());
  }
  return approved;
}

Result<void> ApprovedNetworks::approve() {
  if (auto approved = with_present(); approved != approved_) {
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
  approves_until_ = {};
  return save(approved_);
}

Result<void> ApprovedNetworks::save(const std::vector<std::string>& approved) const {
  const nlohmann::ordered_json json{
      {"version", 1}, {"interfaces", interfaces_}, {"networks", approved}};
  return save_choice(file_, input::dump_json(json) + "\n");
}

}  // namespace hearth::dlna
