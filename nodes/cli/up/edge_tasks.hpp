#pragma once

#include "messages/base/result.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/common/client/connection.hpp"

#include <filesystem>
#include <string>

namespace hearth::cli::up {

/// HttpsCheck is what the task `settle` needs to test a home through the edge.
struct HttpsCheck {
  std::string home;  ///< HOST:PORT of the home's local API.
  std::string edge;  ///< HOST:PORT.
};

/// Waits until the home of the `hearth up` in `data` answers through the edge, unless its owner
/// has turned HTTPS off. Leaves the root that verified it in `TestCa::trusted_root`.
/// Errors: `unreachable` with the last reason, after 30 s.
[[nodiscard]] Result<void> wait_for_https(const std::filesystem::path& data,
                                          const HttpsCheck& check);

/// The home of the `hearth up --edge` whose gateway has the URL `gateway`. That home does not
/// announce its API, so that other commands go through the gateway.
/// Errors: `not_found` if the gateway is another one, or `hearth up` runs without an edge.
[[nodiscard]] Result<Connection> home_behind(const std::string& gateway);

/// Adds the hidden command `test-ca`.
void add_test_ca_task(CLI::App& app, Invocation& invocation);

}  // namespace hearth::cli::up
