#pragma once

#include <string_view>

namespace hearth::drill::live {

/// The bytes of a file that CMakeLists.txt lists for embedding, named without its folder.
[[nodiscard]] std::string_view embedded_file(std::string_view name);

}  // namespace hearth::drill::live
