#pragma once

#include "messages/seal/node_list.hpp"

#include <chrono>
#include <optional>
#include <string>

namespace hearth {

/// Long enough before the end to sign the next list at ease.
inline constexpr std::chrono::days renewal_margin{7};

/// Whether `list` has expired at `now`, or should have been renewed by then.
[[nodiscard]] bool wants_renewal(const seal::NodeList& list, WallTime now);

/// The date and the remedy if `wants_renewal`, worded for households and operators alike.
[[nodiscard]] std::optional<std::string> expiry_warning(const seal::NodeList& list, WallTime now);

}  // namespace hearth
