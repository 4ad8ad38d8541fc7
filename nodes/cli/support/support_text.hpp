#pragma once
// How the commands of support print accounts and changes.

#include "messages/directory/support_messages.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::cli {

[[nodiscard]] std::string_view state_text(directory::SubscriberState state);
[[nodiscard]] std::string time_text_of_ms(std::int64_t unix_ms);

/// What `subscriber` has used in `month`, with the regions named as operators know them.
[[nodiscard]] std::vector<directory::RegionUsage> usage_in(const directory::Subscriber& subscriber,
                                                           directory::UsageMonth month,
                                                           const seal::NodeList& list);
/// Of both directions and all of `usage`.
[[nodiscard]] std::uint64_t total_of(const std::vector<directory::RegionUsage>& usage);
/// "eu 1.2 GB, us 3.0 MB"
[[nodiscard]] std::string regions_text(const std::vector<directory::RegionUsage>& usage);
/// One line of JSON. `usage` stands in for that of `subscriber`.
[[nodiscard]] std::string subscriber_json(const directory::Subscriber& subscriber,
                                          const std::vector<directory::RegionUsage>& usage);

/// "ann on eu.example.net:24374", "root key 0123abcd", both, or "the servers' settings".
[[nodiscard]] std::string author_text(const directory::OperatorChange& change);
[[nodiscard]] std::string change_json(const directory::ListedChange& listed, bool is_replicated);

}  // namespace hearth::cli
