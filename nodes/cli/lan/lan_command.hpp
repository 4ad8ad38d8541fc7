#pragma once

#include "nodes/cli/api_command.hpp"

#include <cstdio>
#include <functional>
#include <string>
#include <vector>

namespace hearth::cli {

using LanRequest = std::function<Result<Json>(const ApiClient&, const LibraryOptions&)>;
using LanLines = std::vector<std::string>;

/// Prints the lines of `describe` with their control characters masked, or if that is null, JSON.
void print_answer(std::FILE* out, const Json& answer, LanLines (*describe)(const Json&));

/// Adds a command that needs a gateway or home that keeps running, and prints its answer.
CLI::App* add_lan_command(CLI::App& parent, Invocation& invocation, const ApiCommand& command,
                          LanRequest request, LanLines (*describe)(const Json&));

}  // namespace hearth::cli
