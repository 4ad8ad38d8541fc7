#include "nodes/cluster/roles/bandwidth_settings.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/health/server_room.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/text/quantity.hpp"

#include <string>

namespace hearth::cli {
namespace {

Result<std::uint64_t> rate_limit(const Settings& settings, const std::string& name) {
  const auto text = settings.text(name);
  const auto word = fold_case(normalize_typed(text)).value_or(text);
  if (word.empty() || word == "0" || word == "none" || word == "off" || word == "unlimited") {
    return std::uint64_t{0};
  }
  const auto rate = parse_rate(text);
  if (!rate) {
    return setting_error(settings, name,
                         "write a rate in bits or bytes, such as 100Mbit, 1 Gbit/s or 12MB/s, or "
                         "none for no limit");
  }
  if (*rate < relay::ShareLimits::rate_min || *rate > relay::ShareLimits::rate_max) {
    return setting_error(settings, name,
                         "write a rate from 1 Mbit/s to 1 Tbit/s, or none for no limit");
  }
  return *rate;
}

}  // namespace

void add_bandwidth_settings(Schema& schema) {
  const auto add = [&schema](const char* key, const char* flag, const char* help) {
    schema.push_back({"super-peer", key, flag, false, {"none"}, help});
  };
  add("bandwidth", "bandwidth", "The rate that all accounts share fairly, like 900Mbit");
  add("account_bandwidth", "account-bandwidth", "The most that one account gets, like 50Mbit");
  schema.push_back({"super-peer",
                    "max_homes",
                    "max-homes",
                    false,
                    {"auto"},
                    "The most homes that attach; auto derives it from memory and descriptors"});
}

Result<std::size_t> max_homes(const Settings& settings) {
  const auto text = settings.text("super-peer.max_homes");
  auto word = fold_case(normalize_typed(text)).value_or(text);
  if (word.empty() || word == "auto") {
    return std::size_t{0};
  }
  if (const auto mark = word.find_first_of(",._ '");
      word.size() > 4 && mark == word.size() - 4 && word.back() != 'k') {
    word.erase(mark, 1);  // It separates thousands.
  }
  const auto homes = parse_quantity(word, {{"", 1}, {"k", 1000}});
  if (!homes || *homes == 0 || *homes > ServerRoom::sessions_max) {
    return setting_error(settings, "super-peer.max_homes",
                         "write a number from 1 to 200000, or auto");
  }
  return static_cast<std::size_t>(*homes);
}

Result<relay::ShareLimits> share_limits(const Settings& settings) {
  const auto capacity = rate_limit(settings, "super-peer.bandwidth");
  const auto per_account = rate_limit(settings, "super-peer.account_bandwidth");
  HEARTH_TRY(capacity);
  HEARTH_TRY(per_account);
  return relay::ShareLimits{capacity.value(), per_account.value()};
}

}  // namespace hearth::cli
