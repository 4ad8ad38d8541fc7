#pragma once

#include "actors/roles/roles.hpp"
#include "actors/runtime/wiring.hpp"
#include "messages/edge/certificate_policy.hpp"
#include "messages/edge/home_name.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/http/public_server.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <functional>
#include <memory>
#include <string>

namespace hearth {
class DataPool;
}

namespace hearth::edge {

/// A browser's connection that came through an edge and a super-peer.
struct BrowserConnection {
  UniqueFd socket;       ///< Non-blocking. The next byte to read begins the ClientHello.
  std::string address;   ///< The browser's IP address.
  bool is_acme = false;  ///< The hello offers the ALPN protocol acme-tls/1.
  /// Call it when the browser has shown a valid credential; see `VouchForPair`. Until then, send it
  /// less than `relay::BrowserPairs::stranger_bytes_free`.
  std::function<void()> vouch;
};

/// BrowserDialler is a home's end of the path from the edge. It learns the service's domain, and
/// dials a super-peer for each browser that waits there. It refuses them until it is enabled.
/// Destroy it after the loop and the actors have stopped.
class BrowserDialler final {
 public:
  /// All are called on the loop's thread.
  struct Ports {
    /// A directory has answered, after `set_enabled(true)` and then now and again. An empty domain
    /// means that the service runs no edge at present.
    std::function<void(const EdgeService&)> service;
    std::function<http::WindDown(BrowserConnection)> accepted;
    /// The operator's policy has changed. It comes before the `service` of the same answer.
    std::function<void(const CertificatePolicy&)> policy = [](const CertificatePolicy&) {};
  };

  /// `pool` must outlive the dialler.
  BrowserDialler(http::EventLoop& loop, DataPool& pool, Ports ports);
  BrowserDialler(const BrowserDialler&) = delete;
  BrowserDialler& operator=(const BrowserDialler&) = delete;
  ~BrowserDialler();

  /// The actor to start beside the home's own.
  [[nodiscard]] NodeActor actor(const Membership& member);
  /// Any thread, also before the actor has started.
  void set_enabled(bool is_enabled);
  /// Whether edges may find the home by its account's name. Likewise.
  void take_name(bool is_on);
  /// Tells a directory how an order has ended. Likewise.
  void report(const CertificateOrder& order);
  /// Sends nothing more to the actor. Call it before the actor system ends.
  void stop();

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace hearth::edge
