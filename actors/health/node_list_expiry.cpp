#include "actors/health/node_list_expiry.hpp"

#include "messages/base/time_text.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth {

bool wants_renewal(const seal::NodeList& list, WallTime now) {
  // Directories renew a list that they sign with 2/3 of its lifetime left, so warn only below 1/2.
  const Millis margin = renewal_margin;
  return now + (list.is_delegated() ? std::min(margin, list.lease / 2) : margin) > list.not_after;
}

std::optional<std::string> expiry_warning(const seal::NodeList& list, WallTime now) {
  if (!wants_renewal(list, now)) {
    return std::nullopt;
  }
  return fmt::format("the node list {} on {}: {}", now > list.not_after ? "expired" : "expires",
                     time_text(list.not_after),
                     list.is_delegated()
                         ? "a running directory renews it, so check that one can be reached and "
                           "that the clocks are right"
                         : "the operator must sign a new one with `hearth cluster sign`, because "
                           "servers do not start with an expired list");
}

}  // namespace hearth
