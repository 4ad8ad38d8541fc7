#pragma once

#include "nodes/common/http/connection_budget.hpp"
#include "nodes/common/http/public_site.hpp"
#include "nodes/common/http/server.hpp"
#include "nodes/common/http/tls_certificate.hpp"

#include <functional>
#include <memory>
#include <string>

namespace hearth::http {

struct PublicServerOptions {
  PublicSite site;
  Handler handler;
  /// Without one the server speaks plain HTTP/1.1, for a reverse proxy.
  std::shared_ptr<const TlsCertificate> certificate = {};
  /// `connections_max` counts authenticated connections, and one source may have half of them.
  /// `head_deadline` also limits the TLS handshake.
  ServerLimits limits = {};
  StrangerLimits strangers = {};
  ServerObserver observer = {};
};

/// Calling it asks a connection to end without failing a request: it finishes its running answers,
/// or serves its first one. It expires with the connection.
using WindDown = std::weak_ptr<const std::function<void()>>;

/// PublicServer serves HTTP/1.1 and HTTP/2 over TLS to the internet.
///
/// A connection is a stranger until a request on it calls `Exchange::mark_authenticated`. A
/// newcomer is never refused: older strangers give way to it, and authenticated connections give
/// way only to each other. Use the server on the loop's thread, or while the loop does not run.
class PublicServer final {
 public:
  struct Counts {
    std::size_t strangers = 0;
    std::size_t authenticated = 0;
  };

  PublicServer(EventLoop& loop, PublicServerOptions options);
  PublicServer(const PublicServer&) = delete;
  PublicServer& operator=(const PublicServer&) = delete;
  /// Closes the listener and all connections.
  ~PublicServer();

  /// Accepts connections, and returns the port. Call it once. Errors: as `Server::listen`.
  [[nodiscard]] Result<std::uint16_t> listen(const std::string& host, std::uint16_t port);
  /// Takes over the connected `socket` of the client at the IP address `peer`. `authenticated` may
  /// be empty, and is called at most once.
  WindDown adopt(int socket, const std::string& peer, std::function<void()> authenticated);
  /// New connections use it. Those that are open stay.
  void replace_certificate(std::shared_ptr<const TlsCertificate> certificate);

  [[nodiscard]] Counts connections() const;

 private:
  class Impl;
  std::shared_ptr<Impl> impl_;
};

}  // namespace hearth::http
