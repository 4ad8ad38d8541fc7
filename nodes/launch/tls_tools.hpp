#pragma once
// The little TLS that `hearth up --edge` needs to start its CA and to test its home.

#include "messages/base/result.hpp"
#include "messages/seal/endpoint.hpp"

#include <filesystem>
#include <string>

namespace hearth::cli::up {

/// HttpsServer says where a server listens and how it is recognised.
struct HttpsServer {
  seal::Endpoint address;
  std::string authority;  ///< HOST:PORT of its URL. Its certificate must name HOST.
  std::string root;       ///< PEM of the only certificate that is trusted.
};

/// The body of the answer to GET `path`. It blocks for at most 2 s. The caller ignores SIGPIPE.
/// Errors: `certificate_invalid`; `unreachable`, also for a status other than 200.
[[nodiscard]] Result<std::string> fetch_https(const HttpsServer& server, const std::string& path);

/// Writes a new key and a self-signed certificate for "localhost" and 127.0.0.1, both as PEM.
[[nodiscard]] Result<void> write_loopback_certificate(const std::filesystem::path& certificate,
                                                      const std::filesystem::path& key);

}  // namespace hearth::cli::up
