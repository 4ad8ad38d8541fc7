#pragma once

#include <string_view>

namespace hearth::dlna {

/// The content of a file in data/, which is built into the program. The file must exist.
[[nodiscard]] std::string_view embedded_file(std::string_view name);

}  // namespace hearth::dlna
