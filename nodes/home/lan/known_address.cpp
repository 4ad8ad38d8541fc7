#include "nodes/home/lan/known_address.hpp"

#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/common/support/text/tolerant_json.hpp"
#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::lan {

KnownAddress::KnownAddress(std::filesystem::path file, const dlna::ApprovedNetworks& networks)
    : file_(std::move(file)), networks_(networks) {
  const auto json = input::json_or_null<nlohmann::json>(choice_or_fallback(file_));
  known_ = {tolerant::text_in(json, "interfaces"), tolerant::text_in(json, "address"),
            static_cast<std::uint16_t>(tolerant::amount_in(json, "port", UINT16_MAX))};
}

void KnownAddress::compare(const LanAddress& current) {
  current_ = current;
  // An owner who chooses other interfaces expects another address, but not another port.
  if (current.port != 0 && (current.interfaces != known_.interfaces ||
                            (known_.address.empty() && !current.address.empty()))) {
    const auto port = known_.port == 0 ? current.port : known_.port;
    // The disk may be full.
    static_cast<void>(save({current.interfaces, current.address, port}));
  }
  std::string change;
  if (current.port != 0 && current.port != known_.port) {
    change = fmt::format(
        "another program has port {}, at which phones look for the home, so it uses {}: stop that "
        "program and restart the home, or sign the phones in again",
        known_.port, current.port);
  } else if (!current.address.empty() && current.address != known_.address) {
    change = fmt::format(
        "this computer's address has changed from {} to {}, and phones that use the old one have "
        "lost the home: reserve the old or the new address for this computer in your router's DHCP "
        "settings, and with the new one, sign those phones in again",
        known_.address, current.address);
  }
  if (std::exchange(change_, change) != change && !change.empty()) {
    logs::warning("lan.address_changed", change);
    changed_at_ = steady_now();
  } else if (steady_now() - changed_at_ > std::chrono::days(7)) {
    static_cast<void>(accept());  // A home without a screen has nobody who would do it.
  }
}

std::string KnownAddress::new_network() const {
  const auto waiting = networks_.waiting();
  if (waiting.empty()) {
    return {};
  }
  return fmt::format(
      "TV apps do not find the home in the network {}, because you have not approved it: if it is "
      "yours, approve it in the app, or run `hearth network approve`",
      waiting);
}

Result<void> KnownAddress::accept() {
  if (change_.empty()) {
    return {};
  }
  change_.clear();
  return save(current_);
}

Result<void> KnownAddress::save(LanAddress address) {
  known_ = std::move(address);
  const nlohmann::ordered_json json{{"version", 1},
                                    {"interfaces", known_.interfaces},
                                    {"address", known_.address},
                                    {"port", known_.port}};
  // The name of an interface need not be UTF-8.
  return save_choice(file_, input::dump_json(json));
}

HealthChecks KnownAddress::checks() const {
  HealthChecks checks;
  for (const auto& [name, text] : {std::pair("address", change_), {"network", new_network()}}) {
    if (!text.empty()) {
      checks.push_back({name, {text}});
    }
  }
  return checks;
}

}  // namespace hearth::lan
