#pragma once
// The file in which a running directory keeps its `RootCensus` for the operator's commands.

#include "actors/link/root_census.hpp"
#include "messages/base/result.hpp"

#include <filesystem>

namespace hearth::cli {

/// `data` is the directory's folder. It has no such file while all counts are zero.
[[nodiscard]] Result<void> write_root_census(const std::filesystem::path& data,
                                             const link::RootCensus& census);
[[nodiscard]] link::RootCensus read_root_census(const std::filesystem::path& data);

}  // namespace hearth::cli
