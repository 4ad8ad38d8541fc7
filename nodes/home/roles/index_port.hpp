#pragma once

#include "actors/library/lists/index_port.hpp"

#include <filesystem>

namespace hearth::cli {

/// Keeps the library's index as the file "index" in `folder`.
[[nodiscard]] home::IndexPort index_port(const std::filesystem::path& folder);

}  // namespace hearth::cli
