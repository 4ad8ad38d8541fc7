#pragma once

#include <string_view>

namespace hearth::home {

/// Takes off a suffix such as "-edited", which Google Photos, Lightroom and Apple's exports add to
/// the name of an edit. `stem` is in lower case, and stays as it is if it has no such suffix.
[[nodiscard]] std::string_view without_edit_suffix(std::string_view stem);

}  // namespace hearth::home
