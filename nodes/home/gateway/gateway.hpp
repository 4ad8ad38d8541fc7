#pragma once
// The gateway's HTTP side: API, media with ranges, and the page. It asks a client actor for
// everything but the bytes of streams, which it fetches itself from super-peers.

#include "actors/client/client_ports.hpp"
#include "nodes/home/api/api_server.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace hearth {
class Metrics;
}

namespace hearth::gateway {

struct GatewayOptions : ApiOptions {
  /// Hands a question to the client actor. Must not block. Its answers go to `on_answer`.
  std::function<void(client::UiQuestion)> post;
  bool is_direct = true;      ///< Streams may bypass the super-peers.
  bool searches_lan = false;  ///< So may sessions, with homes that have no server.
};

class Gateway final {
 public:
  /// Binds; serves from `serve` on, so that a port in use is known before anything else starts.
  ///
  /// Errors: as `http::Server::listen`.
  [[nodiscard]] static Result<std::unique_ptr<Gateway>> listen(GatewayOptions options);
  Gateway(const Gateway&) = delete;
  Gateway& operator=(const Gateway&) = delete;
  ~Gateway();

  void serve();
  /// Waits for a question about the account that is under way, closes all connections and ends the
  /// threads. Not from the gateway's own ones.
  void stop();

  /// From any thread.
  void on_answer(client::UiAnswer answer);
  /// Sets the metrics of parked connections and of paths. From any thread.
  void show(Metrics& metrics) const;

  [[nodiscard]] std::uint16_t port() const;
  [[nodiscard]] std::vector<std::string> listening() const;  ///< "HOST:PORT" each.
  /// What to open in a browser: sets the cookie that opens the page.
  [[nodiscard]] std::string login_url() const;

 private:
  class Impl;
  explicit Gateway(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hearth::gateway
