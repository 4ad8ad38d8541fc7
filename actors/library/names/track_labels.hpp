#pragma once

#include "messages/home/item_details.hpp"

#include <string_view>

namespace hearth::home {

/// Reads what the name of a subtitle or sound file says beyond that of its film: ".en.forced".
[[nodiscard]] Subtitle track_labelled(std::string_view label);

}  // namespace hearth::home
