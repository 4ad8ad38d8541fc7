#pragma once
// The keys about join tokens, of directories, super-peers and edges.

#include "nodes/cluster/fleet/fleet_options.hpp"
#include "nodes/common/support/config/config.hpp"

#include <string>
#include <vector>

namespace hearth::cli {

void add_fleet_settings(Schema& schema, const std::string& role);

/// Errors, here and below: `value_invalid`.
[[nodiscard]] Result<AdmissionOptions> admission_options(const Settings& settings);
/// The ports that it listens on are the defaults of its public ones.
[[nodiscard]] Result<MemberOptions> super_peer_member_options(const Settings& settings,
                                                              std::uint16_t control_port,
                                                              std::uint16_t data_port);
[[nodiscard]] Result<MemberOptions> edge_member_options(const Settings& settings);

}  // namespace hearth::cli
