#pragma once

#include "messages/base/result.hpp"

#include <cstddef>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <toml++/toml.h>

namespace hearth {

/// Errors: those of `read_file`; `value_invalid` with file and line for bad syntax or depth.
[[nodiscard]] Result<toml::table> read_toml_file(const std::filesystem::path& path,
                                                 std::size_t bytes_max);

/// A `value_invalid` that starts with the file and the line of `node`.
[[nodiscard]] Error toml_error(const std::filesystem::path& path, const toml::node& node,
                               std::string_view why);

/// The keys that a table may have, with their types. `node_type::none` allows any type.
using TomlKeys = std::map<std::string, toml::node_type>;

/// Refuses unknown keys and wrong types. Call it before `value_or`, which hides both.
[[nodiscard]] Result<void> check_toml_keys(const std::filesystem::path& path,
                                           const toml::node& table, const TomlKeys& allowed);

}  // namespace hearth
