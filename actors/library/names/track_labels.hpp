#pragma once

#include "messages/home/item_details.hpp"

#include <string_view>

namespace hearth::home {

/// Reads language, flags and title from the suffix of a subtitle or audio file, as in ".en.forced".
[[nodiscard]] Subtitle track_labelled(std::string_view label);

}  // namespace hearth::home
