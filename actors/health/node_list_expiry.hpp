#pragma once

#include "messages/seal/node_list.hpp"

#include <chrono>
#include <optional>
#include <string>

namespace hearth {

/// Warnings begin at most this long before a node list expires, leaving time to sign the next.
inline constexpr std::chrono::days renewal_margin{7};

/// Whether `list` has expired at `now`, or should have been renewed by then.
[[nodiscard]] bool wants_renewal(const seal::NodeList& list, WallTime now);

/// If `wants_renewal`, returns the expiry date and the remedy, for households and operators alike.
[[nodiscard]] std::optional<std::string> expiry_warning(const seal::NodeList& list, WallTime now);

}  // namespace hearth
