#pragma once

#include "messages/base/result.hpp"
#include "messages/seal/endpoint.hpp"

#include <cstdint>
#include <filesystem>
#include <string>

namespace hearth::cli::up {

/// TestCa describes the throw-away CA of `hearth up --edge`: Pebble, and pebble-challtestsrv as a
/// name server that answers every name with the edge's address. Both listen on loopback only.
struct TestCa {
  std::filesystem::path folder;
  std::uint16_t acme_port = 0;
  std::uint16_t management_port = 0;
  std::uint16_t dns_port = 0;
  seal::Endpoint edge = {};  ///< Where Pebble validates TLS-ALPN-01 challenges.

  [[nodiscard]] std::string directory_url() const;
  /// The certificate of Pebble's own HTTPS ports, which an ACME client has to trust.
  [[nodiscard]] std::filesystem::path server_certificate() const { return folder / "server.pem"; }
  [[nodiscard]] std::filesystem::path server_key() const { return folder / "server.key"; }
  /// The root of the running Pebble. It makes a new one at every start.
  [[nodiscard]] std::filesystem::path current_root() const { return folder / "current_root.pem"; }
  /// The root that the home's certificate chains to, which may be that of an earlier start.
  [[nodiscard]] std::filesystem::path trusted_root() const { return folder / "root.pem"; }
};

/// Checks that Pebble and lego are in PATH. Errors: `not_found`, with the packages to install.
[[nodiscard]] Result<void> check_test_ca_programs();

/// Runs both programs until SIGTERM or SIGINT, and announces on `ready_fd` when they answer. It is
/// an error if one of them ends by itself. Call it in a process that has a single thread.
[[nodiscard]] Result<void> run_test_ca(const TestCa& ca, int ready_fd);

}  // namespace hearth::cli::up
