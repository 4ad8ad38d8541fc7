#pragma once

#include <string_view>

namespace hearth::sandbox {

/// A file inside hearth-sandbox. Precondition: CMakeLists.txt lists it.
[[nodiscard]] std::string_view embedded_file(std::string_view name);

}  // namespace hearth::sandbox
