#include "actors/visit/visit_policy.hpp"

#include "messages/base/name_match.hpp"
#include "messages/base/outside_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::visit {

namespace {

constexpr Millis suspend_gap{10'000};
constexpr std::size_t device_name_bytes_max = 160;

}  // namespace

VisitPolicy::VisitPolicy(Moment now, Millis length, Network network,
                         const std::vector<client::HomeView>& homes)
    : observed_at_(now.since_boot), network_(std::move(network)) {
  for (const auto& each : homes) {
    auto& live = homes_[each.home];
    for (const auto& share : each.shares) {
      const auto expires_ms = share.granted.expires_ms;
      const auto left = expires_ms == 0 ? length : WallTime(Millis(expires_ms)) - now.wall;
      if (left > Millis(0)) {
        live.push_back(share);
        length = std::min(length, left);
      }
    }
  }
  deadline_ = {now.since_boot + length, now.wall + length};
}

void VisitPolicy::observe_time(Moment now) {
  if (now.since_boot >= deadline_.since_boot || now.wall >= deadline_.wall) {
    end(EndReason::expired);
  }
  if (now.since_boot - std::exchange(observed_at_, now.since_boot) > suspend_gap) {
    drop_unbound_allowances();
  }
}

void VisitPolicy::observe_network(const Network& network) {
  is_connected_ = !network.subnet.empty();
  if (!is_connected_) {
    drop_unbound_allowances();
    return;
  }
  if (network_.router_mac.empty()) {
    network_.router_mac = network.router_mac;
  }
  if (network.subnet != network_.subnet ||
      (!network.router_mac.empty() && network.router_mac != network_.router_mac)) {
    end(EndReason::network_changed);
  }
}

void VisitPolicy::observe_homes(const Result<client::HomesView>& view) {
  if (!view) {
    if (kind_of(view.error().code) == ErrorKind::refused) {
      end(EndReason::revoked);
    }
    return;
  }
  const auto& listed = view.value().homes;
  for (const auto& [id, shares] : homes_) {
    const auto found = std::ranges::find(listed, id, &client::HomeView::home);
    const auto still_holds = [&found](const directory::Share& share) {
      return std::ranges::count(found->shares, share) != 0;
    };
    if (found == listed.end() || !std::ranges::all_of(shares, still_holds)) {
      end(EndReason::revoked);
    }
  }
}

bool VisitPolicy::admit(const Device& seen) {
  auto* device = ended_ || !is_connected_ ? nullptr : entry_for(seen.address);
  if (device == nullptr || (seen.mac.empty() && !device->mac.empty())) {
    return false;
  }
  if (!device->mac.empty() && device->mac != seen.mac) {
    *device = Device{seen.address};
  }
  device->mac = seen.mac;
  if (device->name.empty()) {
    rename(seen.address, seen.name);
  }
  return device->is_allowed;
}

Result<void> VisitPolicy::allow(const std::string& address) {
  auto* device = entry_for(address);
  if (device == nullptr) {
    return Error{ErrorCode::limit_reached,
                 fmt::format("a visit allows at most {} devices: start a new one", devices_max)};
  }
  device->is_allowed = true;
  return {};
}

void VisitPolicy::rename(const std::string& address, const std::string& name) {
  const auto found = std::ranges::find(devices_, address, &Device::address);
  if (found != devices_.end() && !name.empty()) {
    found->name = mask_controls(name.substr(0, device_name_bytes_max));
  }
}

Result<std::string> VisitPolicy::address_of(std::string_view name) const {
  const auto found =
      match_by_name_part(devices_, name, [](const Device& each) { return each.name; });
  if (found.empty()) {
    return Error{ErrorCode::not_found,
                 fmt::format("no device called \"{}\" is waiting: open the server on the device "
                             "and see `hearth visit status`, or give its IPv4 address",
                             name)};
  }
  if (found.size() == 1) {
    return found.front().address;
  }
  auto detail = fmt::format("\"{}\" matches several devices; give one address:", name);
  for (const auto& each : found) {
    detail += ' ' + each.address;
  }
  return Error{ErrorCode::value_invalid, detail};
}

/// Forgets the devices without a known MAC address, as the computer may now be in another LAN.
void VisitPolicy::drop_unbound_allowances() {
  std::erase_if(devices_, [](const Device& each) { return each.mac.empty(); });
}

Device* VisitPolicy::entry_for(const std::string& address) {
  if (const auto known = std::ranges::find(devices_, address, &Device::address);
      known != devices_.end()) {
    return &*known;
  }
  if (devices_.size() == devices_max) {
    const auto oldest_waiting = std::ranges::find(devices_, false, &Device::is_allowed);
    if (oldest_waiting == devices_.end()) {
      return nullptr;
    }
    devices_.erase(oldest_waiting);
  }
  devices_.push_back({address});
  return &devices_.back();
}

}  // namespace hearth::visit
