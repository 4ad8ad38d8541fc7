#pragma once
// Connects the setup in the page to a home's data folder and to the servers.

#include "nodes/home/roles/home_runner.hpp"
#include "nodes/home/setup/home_setup.hpp"

namespace hearth::cli {

/// Lets the folders of a start that is serving replace those that `--join` has remembered.
void forget_replaced_folders(const HomeOptions& options);

/// Lets the roots that a flag has named replace the remembered ones.
void remember_media_roots(const HomeOptions& options);

/// How far the setup had come when the home started.
[[nodiscard]] setup::SetupStatus setup_status(const HomeOptions& options);

/// `runner` outlives the ports.
[[nodiscard]] setup::SetupPorts setup_ports(const HomeOptions& options, HomeRunner& runner);

}  // namespace hearth::cli
