#pragma once

#include "messages/base/result.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace hearth::backup {

/// Returns one clause for each link, person and share of the home in `data` whose item its library
/// lacks. The home may be running. Errors: those of reading its keys and its log.
[[nodiscard]] Result<std::vector<std::string>> lost_access(const std::filesystem::path& data);

/// What the owner can do about those.
inline constexpr const char* lost_access_remedy =
    "bring the items back, confirm a link that you have checked, or give access anew and end the "
    "old one: see `hearth link ls`, "
    "`hearth person ls` and `hearth share ls`";

}  // namespace hearth::backup
