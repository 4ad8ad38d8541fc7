#pragma once

#include "storage/input/nesting.hpp"

#include <string_view>
#include <toml++/toml.h>
#include <variant>

namespace hearth::input {

/// Parses TOML within the limits of `find_deep_nesting`. All TOML goes through this function.
[[nodiscard]] std::variant<toml::table, SyntaxProblem> parse_toml(std::string_view text);

}  // namespace hearth::input
