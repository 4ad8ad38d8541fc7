#pragma once
// The account behind a home's own page. Directories tell a home little, and an idle home keeps no
// connections for a page, so the person's device on this machine both reads and signs.

#include "nodes/home/api/account_port.hpp"
#include "nodes/home/roles/home_settings.hpp"

#include <filesystem>
#include <optional>
#include <stop_token>

namespace hearth::cli {

/// The folder of the person's device: `home.manager`, else the one that libhearth-home keeps in the
/// data folder, else that of this user's commands.
[[nodiscard]] std::filesystem::path manager_folder(const HomeOptions& options);

/// A page that is served to a network sends its token in the clear, so it uses the person's keys
/// only when `home.manager` names them.
[[nodiscard]] bool page_may_sign(const HomeOptions& options);

/// Nothing for a standalone home, or one whose page may not sign. `stop` cuts requests short.
[[nodiscard]] std::optional<gateway::AccountPort> home_account_port(const HomeOptions& options,
                                                                    const NodeId& home,
                                                                    const std::stop_token& stop);

}  // namespace hearth::cli
