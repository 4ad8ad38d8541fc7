#pragma once
// A data connection as the simulated home, super-peer and client drive it: callbacks, and no event
// after its end.

#include "messages/seal/endpoint.hpp"
#include "sim/world/network.hpp"

#include <chrono>
#include <functional>
#include <memory>
#include <utility>

namespace hearth::sim {

struct SocketHandlers {
  std::function<void()> connected{};
  std::function<void(Bytes bytes)> bytes{};
  std::function<void()> finished{};  ///< The peer sends no more.
  std::function<void(std::size_t under_way)> room{};
  std::function<void()> closed{};  ///< The last one.
};

/// The sink of one socket, or of a listener (`accepted` gets the numbers of new sockets, which then
/// need a handler of their own). Its life ends it: no handler is called any more.
class SimSocket final {
 public:
  /// Begins to connect.
  SimSocket(Network& network, Timers& timers, HostId from, const seal::Endpoint& to,
            SocketHandlers handlers);
  /// Takes over what a listener has accepted.
  SimSocket(Network& network, SocketId accepted);
  SimSocket(const SimSocket&) = delete;
  SimSocket& operator=(const SimSocket&) = delete;
  /// Closes, if that was not done.
  ~SimSocket();

  /// Replaces the handlers, also from within one of them.
  void hand_to(SocketHandlers handlers) { *handlers_ = std::move(handlers); }
  [[nodiscard]] std::weak_ptr<SocketHandlers> handlers() const { return handlers_; }

  void send(Bytes bytes);
  void shut_down() { network_.shut_down(socket_); }
  void close(bool abort);
  [[nodiscard]] std::size_t under_way() const { return network_.under_way(socket_); }
  /// Bytes that `send` has got in all.
  [[nodiscard]] std::size_t sent() const { return sent_; }
  [[nodiscard]] SocketId id() const { return socket_; }

 private:
  Network& network_;
  SocketId socket_ = 0;
  std::size_t sent_ = 0;
  std::shared_ptr<SocketHandlers> handlers_;  // what is under way holds it weakly
};

/// OpenedData is a data connection whose preface is over. Its new owner sets the handlers.
struct OpenedData {
  std::shared_ptr<SimSocket> socket;
  Bytes unread = {};  ///< What has arrived behind the preface.
  std::chrono::microseconds round_trip{0};
  Instant ordered_at = {};
};

/// Calls the handler for `event`, if there is one.
void hand_over(const SocketHandlers& handlers, SocketEvent& event);

/// A sink that hands admitted events to `handle` as long as `owner` lives. Events that the own
/// kernel tells (a connection that failed) come as `closed`.
[[nodiscard]] SocketSink task_sink(Network& network, Timers& timers, std::weak_ptr<void> owner,
                                   std::function<void(SocketEvent&)> handle);

}  // namespace hearth::sim
