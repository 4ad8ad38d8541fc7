#pragma once

#include "nodes/cli/api_command.hpp"

#include <functional>
#include <string>
#include <vector>

namespace hearth::cli {

using LanRequest = std::function<Result<Json>(const ApiClient&, const LibraryOptions&)>;
using LanLines = std::vector<std::string>;

/// Adds a command that needs a gateway or home that keeps running. It prints the answer to
/// `request` as JSON, or as the lines of `describe` with their control characters masked.
CLI::App* add_lan_command(CLI::App& parent, Invocation& invocation, const ApiCommand& command,
                          LanRequest request, LanLines (*describe)(const Json&));

}  // namespace hearth::cli
