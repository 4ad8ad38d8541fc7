#pragma once
// The keys of each role and what their values mean. docs/configuration.md shows them to people.

#include "messages/base/result.hpp"
#include "nodes/cluster/roles/edge_role.hpp"
#include "nodes/cluster/roles/roles.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/config/config.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/home/roles/home_settings.hpp"
#include "nodes/home/roles/roles.hpp"

#include <string>
#include <vector>

namespace hearth::cli {

/// As users write them, also the names of configuration files.
[[nodiscard]] const std::vector<std::string>& role_names();

/// Precondition: `role` is one of `role_names()`.
[[nodiscard]] Schema schema_of(const std::string& role);

/// The files of this machine and its environment, as `role` sees them.
[[nodiscard]] ConfigSources sources_of(const std::string& role);

/// The settings of `sources`, with those of `joined_file` just above the defaults.
[[nodiscard]] Result<Settings> load_role_settings(const std::string& role,
                                                  const ConfigSources& sources);

/// The options that `settings`, of the schema of that role, stand for.
/// Errors: `value_invalid`; the detail names the value and where it comes from.
[[nodiscard]] Result<DirectoryOptions> directory_options(const Settings& settings);
[[nodiscard]] Result<SuperPeerOptions> super_peer_options(const Settings& settings);
[[nodiscard]] Result<EdgeOptions> edge_options(const Settings& settings);
[[nodiscard]] Result<GatewayOptions> gateway_options(const Settings& settings);
[[nodiscard]] logs::Options log_options(const std::string& role, const Settings& settings);

/// Any role's, only checked.
[[nodiscard]] Result<void> check_settings(const std::string& role, const Settings& settings);

}  // namespace hearth::cli
