#pragma once
// The checks of what a command states, which a protocol may make before it sends one.

#include "messages/base/result.hpp"
#include "messages/home/personal_messages.hpp"

#include <cstdint>

namespace hearth::home {

/// Error: `value_invalid`.
[[nodiscard]] Result<void> check_edit(const PlaylistEdit& edit);
[[nodiscard]] Result<void> check_rating(std::uint32_t stars);
[[nodiscard]] Result<void> check_languages(const Languages& languages);

}  // namespace hearth::home
