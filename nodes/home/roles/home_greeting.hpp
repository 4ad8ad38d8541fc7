#pragma once
// What `hearth home` prints when it has started.

#include "nodes/home/roles/home_node.hpp"

#include <string>

namespace hearth::cli {

[[nodiscard]] bool has_display();
/// The two ways to the page from another computer: ssh to its `port`, and the setup link.
[[nodiscard]] std::string words_for_tunnel(const std::string& port);
[[nodiscard]] std::string words_for_setup(const std::string& link);

/// Whether a first run has to be offered to another computer, and its link may be printed.
[[nodiscard]] bool is_set_up_from_elsewhere(const HomeOptions& options);

/// Prints the ways into a home that is serving. `setup_token` is that of a first run from
/// elsewhere, or empty. The journal gets no secret.
void greet(HomeNode& node, const HomeOptions& options, const HomeAddress& address,
           const std::string& setup_token);

}  // namespace hearth::cli
