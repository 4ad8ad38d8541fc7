#pragma once
// A pipe can be read once, and an inherited descriptor has no name in another process. A home holds
// such an input in a descriptor of its own, so that it outlasts restarts and upgrades.

#include "messages/base/result.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::setup {

/// Whether `path` means nothing once this process has ended.
[[nodiscard]] bool is_descriptor_path(std::string_view path);

/// Returns a path at which this process and its children can read the input again and again. That
/// is `path` itself for an ordinary file. Errors: those of `read_file`.
[[nodiscard]] Result<std::string> hold_input(const std::string& path, std::size_t bytes_max);

/// Lets the held inputs that `command` names survive an exec.
void pass_on_held_inputs(const std::vector<std::string>& command);

}  // namespace hearth::setup
