#pragma once
// Where a user's files are. Source: the XDG Base Directory Specification.

#include <filesystem>
#include <functional>
#include <string>

namespace hearth {

enum class UserFolder { config, data };

/// Returns the value of an environment variable, or an empty text if it is not set.
using VariableLookup = std::function<std::string(const char* name)>;
[[nodiscard]] std::string process_variable(const char* name);

/// Hearth's folder below the XDG base directory. An empty or relative variable counts as unset.
/// Without a home folder either, the result is /etc/hearth or /var/lib/hearth.
[[nodiscard]] std::filesystem::path user_folder(UserFolder kind,
                                                const VariableLookup& lookup = process_variable);

/// Replaces a leading "~" component by the home folder, if there is one.
[[nodiscard]] std::string expand_home(const std::string& path,
                                      const VariableLookup& lookup = process_variable);

}  // namespace hearth
