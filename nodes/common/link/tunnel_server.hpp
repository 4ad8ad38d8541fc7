#pragma once

#include "messages/base/result.hpp"
#include "messages/seal/endpoint.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace hearth {

/// TunnelServer is an edge's end of the tunnels. It listens on loopback, where the edge passes
/// their connections, and has one thread. Its certificate is made up at the start.
class TunnelServer final {
 public:
  /// Whether tunnels may lead there. It is called on the server's thread.
  using Permit = std::function<bool(const seal::Endpoint&)>;
  /// They decide its answer to the checks that come by the way of a phone: see `edge::check_label`.
  /// They are called on the same thread.
  using Check = std::function<bool()>;

  /// `cluster` is the name that it tells whoever asks. Errors: those of `listen_on`.
  [[nodiscard]] static Result<std::unique_ptr<TunnelServer>> start(Permit permit, Check is_ready,
                                                                   Check is_overloaded = {},
                                                                   std::string cluster = {});
  TunnelServer(const TunnelServer&) = delete;
  TunnelServer& operator=(const TunnelServer&) = delete;
  ~TunnelServer();

  [[nodiscard]] std::uint16_t port() const;

 private:
  class Impl;
  explicit TunnelServer(std::unique_ptr<Impl> impl);

  std::unique_ptr<Impl> impl_;
};

}  // namespace hearth
