#include "nodes/home/lan/known_address.hpp"

#include "messages/base/split.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/common/support/text/tolerant_json.hpp"
#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>
#include <utility>

namespace hearth::lan {

/// Beyond so many, the earlier networks are forgotten.
constexpr std::size_t networks_max = 64;

KnownAddress::KnownAddress(std::filesystem::path file) : file_(std::move(file)) {
  const auto json = input::json_or_null<nlohmann::json>(choice_or_fallback(file_));
  known_ = {tolerant::text_in(json, "interfaces"), tolerant::text_in(json, "address"),
            static_cast<std::uint16_t>(tolerant::amount_in(json, "port", UINT16_MAX))};
  for (auto& network : split_at_any(tolerant::text_in(json, "networks"), " ")) {
    known_.networks.insert(std::move(network));
  }
}

void KnownAddress::compare(const LanAddress& current) {
  current_ = current;
  // An owner who chooses other interfaces expects another address, but not another port.
  if (current.port != 0 && (current.interfaces != known_.interfaces ||
                            (known_.address.empty() && !current.address.empty()))) {
    const auto port = known_.port == 0 ? current.port : known_.port;
    // The disk may be full.
    static_cast<void>(save({current.interfaces, current.address, port, current.networks}));
  } else if (known_.networks.empty() && !current.address.empty() &&
             current.address == known_.address) {  // Release 0.7 recorded no networks.
    static_cast<void>(save({known_.interfaces, known_.address, known_.port, current.networks}));
  }
  if (const auto news = describe_new_network();
      std::exchange(new_network_, news) != news && !news.empty()) {
    logs::warning("lan.new_network", news);
    changed_at_ = steady_now();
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

std::string KnownAddress::describe_new_network() const {
  auto added = current_.networks;
  std::erase_if(added, [this](const auto& network) { return known_.networks.contains(network); });
  if (added.empty()) {
    return {};
  }
  return fmt::format(
      "the home has begun to serve the network {}, where anybody can reach its sign-in page: if "
      "that is not yours, turn off the switch for phones while you are there",
      fmt::join(added, ", "));
}

Result<void> KnownAddress::accept() {
  if (change_.empty() && new_network_.empty()) {
    return {};
  }
  change_.clear();
  new_network_.clear();
  return save(current_);
}

Result<void> KnownAddress::save(LanAddress address) {
  if (known_.networks.size() < networks_max) {
    address.networks.merge(known_.networks);
  }
  known_ = std::move(address);
  const nlohmann::ordered_json json{
      {"version", 1},
      {"interfaces", known_.interfaces},
      {"address", known_.address},
      {"port", known_.port},
      {"networks", fmt::format("{}", fmt::join(known_.networks, " "))}};
  // The name of an interface need not be UTF-8.
  return save_choice(file_, input::dump_json(json));
}

HealthChecks KnownAddress::checks() const {
  HealthChecks checks;
  for (const auto& [name, text] : {std::pair("address", change_), {"network", new_network_}}) {
    if (!text.empty()) {
      checks.push_back({name, {text}});
    }
  }
  return checks;
}

}  // namespace hearth::lan
