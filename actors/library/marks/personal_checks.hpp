#pragma once
// Validates commands on personal data. An API handler may call these before it sends a command.

#include "messages/base/result.hpp"
#include "messages/home/personal_messages.hpp"

#include <cstdint>

namespace hearth::home {

/// Fails with `value_invalid` if the comment or the rules are too long or malformed.
[[nodiscard]] Result<void> check_edit(const PlaylistEdit& edit);
[[nodiscard]] Result<void> check_rating(std::uint32_t stars);
[[nodiscard]] Result<void> check_languages(const Languages& languages);

}  // namespace hearth::home
