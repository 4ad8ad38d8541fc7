#pragma once
// The settings that all roles have.

#include "nodes/common/process/node_options.hpp"
#include "nodes/common/support/config/config.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace hearth::cli {

/// In the data folder of a home or gateway: the flags that were given with `--join`.
inline constexpr const char* joined_file = "joined.toml";

/// `settings` with the values of `joined_file` in place of defaults. Errors: those of reading it.
[[nodiscard]] Result<Settings> with_joined_settings(const Schema& schema, const Settings& settings);

/// The data folder of `role` where none is given.
[[nodiscard]] std::string default_data(const std::string& role);

/// The sections `node` and `log`.
[[nodiscard]] Schema common_schema(const std::string& role, const std::string& admin_port);

/// A `value_invalid` that names the setting and its origin. The functions below fail with it.
[[nodiscard]] Error setting_error(const Settings& settings, const std::string& name,
                                  std::string_view why);

[[nodiscard]] Result<NodeOptions> node_options(const Settings& settings);
/// The address of an HTTP server, which must not be a wildcard.
[[nodiscard]] Result<seal::Endpoint> http_endpoint(const Settings& settings,
                                                   const std::string& name);
[[nodiscard]] Result<std::vector<std::string>> host_aliases(const Settings& settings,
                                                            const std::string& name);

}  // namespace hearth::cli
