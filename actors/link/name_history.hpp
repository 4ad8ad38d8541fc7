#pragma once

#include "messages/base/types.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::link {

/// How long a DNS lookup may take before the name's last known addresses are tried too.
inline constexpr Millis name_lookup_patience{500};

/// NameHistory holds the last answer for each host name, so that a node keeps reaching its peers
/// while DNS fails. An answer has no expiry: peers prove their keys, so a stale address costs only
/// an attempt. Call `remember` after every lookup, and `recall` when one fails or is late. Pure.
template <class Address>
class NameHistory {
 public:
  /// Beyond this many, the name that was resolved longest ago is forgotten.
  static constexpr std::size_t names_max = 256;

  /// A failed lookup, which has no `addresses`, changes nothing.
  void remember(const std::string& name, std::vector<Address> addresses) {
    if (addresses.empty()) {
      return;
    }
    std::erase_if(answers_, [&name](const Answer& each) { return each.name == name; });
    if (answers_.size() == names_max) {
      answers_.erase(answers_.begin());
    }
    answers_.push_back({name, std::move(addresses)});
  }

  /// Returns the last addresses of `name`: none if it was never resolved, or has been forgotten.
  [[nodiscard]] std::vector<Address> recall(std::string_view name) const {
    const auto found = std::find_if(answers_.begin(), answers_.end(),
                                    [name](const Answer& each) { return each.name == name; });
    return found == answers_.end() ? std::vector<Address>{} : found->addresses;
  }

 private:
  struct Answer {
    std::string name;
    std::vector<Address> addresses;
  };

  std::vector<Answer> answers_;  ///< The latest DNS result for each name, oldest first.
};

}  // namespace hearth::link
