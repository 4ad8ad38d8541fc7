#pragma once

#include "messages/home/personal_commands.hpp"

#include <optional>
#include <string_view>

namespace hearth::dlna {

/// What the NewTagValue of UpdateObject means for personal data, without the item. A position with
/// a play count is the end of a film, and a play count alone is a watched mark. Nothing if it has
/// neither.
[[nodiscard]] std::optional<home::PersonalChange> change_of_tags(std::string_view tags);

}  // namespace hearth::dlna
