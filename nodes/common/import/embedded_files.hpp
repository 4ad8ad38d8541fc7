#pragma once

#include <string_view>

namespace hearth::moving {

/// An SQL file of this folder. Precondition: CMakeLists.txt lists it.
[[nodiscard]] std::string_view embedded_file(std::string_view name);

}  // namespace hearth::moving
