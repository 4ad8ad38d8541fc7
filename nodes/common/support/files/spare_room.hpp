#pragma once

#include "messages/base/result.hpp"

#include <filesystem>
#include <string_view>

namespace hearth {

/// Writes a private file as `write_file` does, but also on a full disk. The file `spare` beside it
/// holds the room for that, and each call makes it again for the next one.
[[nodiscard]] Result<void> write_with_spare_room(const std::filesystem::path& path,
                                                 std::string_view text, std::string_view spare);

/// The spare file of a home's choices, so that the owner can always turn something off.
inline constexpr std::string_view choices_spare = "choices.spare.new";

}  // namespace hearth
