#include "nodes/cli/support/support_text.hpp"

#include "messages/base/outside_text.hpp"
#include "nodes/cluster/admin/service_findings.hpp"
#include "nodes/common/account/usage_text.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace hearth::cli {

std::string_view state_text(directory::SubscriberState state) {
  constexpr std::array names{"active", "suspended", "deleted", "erased"};
  return names.at(static_cast<std::size_t>(state));
}

std::string time_text_of_ms(std::int64_t unix_ms) {
  return time_text(WallTime(Millis(unix_ms)));
}

std::vector<directory::RegionUsage> usage_in(const directory::Subscriber& subscriber,
                                             directory::UsageMonth month,
                                             const seal::NodeList& list) {
  std::vector<directory::RegionUsage> usage;
  for (const auto& each : subscriber.usage) {
    if (each.month == month) {
      usage.push_back(
          {month, each.region.empty() ? "unknown" : region_shown(each.region, list), each.bytes});
    }
  }
  return usage;
}

std::uint64_t total_of(const std::vector<directory::RegionUsage>& usage) {
  directory::UsageBytes sum;  // It saturates.
  for (const auto& each : usage) {
    sum += {each.bytes.to_clients, 0};
    sum += {each.bytes.to_homes, 0};
  }
  return sum.to_clients;
}

std::string regions_text(const std::vector<directory::RegionUsage>& usage) {
  std::vector<std::string> parts;
  parts.reserve(usage.size());
  for (const auto& each : usage) {
    parts.push_back(each.region + " " + bytes_text(total_of({each})));
  }
  return fmt::to_string(fmt::join(parts, ", "));
}

std::string subscriber_json(const directory::Subscriber& subscriber,
                            const std::vector<directory::RegionUsage>& usage) {
  std::vector<std::string> parts;
  parts.reserve(usage.size());
  for (const auto& each : usage) {
    parts.push_back(json_object({{"month", json_text(month_text(each.month))},
                                 {"region", json_text(each.region)},
                                 {"toPlayers", std::to_string(each.bytes.to_clients)},
                                 {"toHomes", std::to_string(each.bytes.to_homes)}}));
  }
  const auto since = subscriber.suspended_ms == 0 ? "" : time_text_of_ms(subscriber.suspended_ms);
  return escape_json_controls(
      json_object({{"name", json_text_or_null(subscriber.name)},
                   {"id", json_text(to_text(subscriber.account))},
                   {"state", json_text(state_text(subscriber.state))},
                   {"suspendedSince", json_text_or_null(since)},
                   {"quota", subscriber.quota == 0 ? "null" : std::to_string(subscriber.quota)},
                   {"usedUp", json_bool(subscriber.is_used_up)},
                   {"usage", json_array(parts)}}));
}

std::string author_text(const directory::OperatorChange& change) {
  std::vector<std::string> parts;
  if (!change.author.user.empty() || !change.server.empty()) {
    parts.push_back((change.author.user.empty() ? "somebody" : change.author.user) +
                    (change.server.empty() ? "" : " on " + change.server));
  }
  if (!change.root.is_zero()) {
    parts.push_back(fmt::format("root key {:.8}", to_text(change.root)));
  }
  return parts.empty() ? "the servers' settings" : fmt::to_string(fmt::join(parts, ", "));
}

std::string change_json(const directory::ListedChange& listed, bool is_replicated) {
  const auto& [change, name] = listed;
  const auto id_or_null = [](const auto& id) {
    return json_text_or_null(id.is_zero() ? "" : to_text(id));
  };
  return escape_json_controls(json_object({{"time", json_text(time_text_of_ms(change.at_ms))},
                                           {"action", json_text(change.action)},
                                           {"subject", json_text_or_null(change.subject)},
                                           {"account", json_text_or_null(name)},
                                           {"accountId", id_or_null(change.account)},
                                           {"user", json_text_or_null(change.author.user)},
                                           {"server", json_text_or_null(change.server)},
                                           {"rootKey", id_or_null(change.root)},
                                           {"reason", json_text_or_null(change.author.reason)},
                                           {"replicated", json_bool(is_replicated)}}));
}

}  // namespace hearth::cli
