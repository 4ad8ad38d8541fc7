#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/http/event_loop.hpp"

#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace hearth::http {

/// Listener accepts TCP connections on all addresses of a host. Keep it in a `shared_ptr`, and
/// `close` it when it is no longer wanted.
class Listener final : public std::enable_shared_from_this<Listener> {
 public:
  using Socket = boost::asio::ip::tcp::socket;

  explicit Listener(EventLoop& loop) : loop_(loop) {}

  /// Port 0 is any free one. Errors: those of `Server::listen`.
  [[nodiscard]] Result<void> listen(const std::string& host, std::uint16_t port);
  /// The sockets are close-on-exec, and have TCP_NODELAY and keep-alive set.
  void serve(std::function<void(Socket)> welcome);
  void close();

  [[nodiscard]] std::uint16_t port() const { return port_; }
  /// "HOST:PORT" of every listening socket.
  [[nodiscard]] std::vector<std::string> listening() const;

 private:
  using Acceptor = boost::asio::ip::tcp::acceptor;

  boost::system::error_code listen_at_all(const std::string& host);
  boost::system::error_code listen_at(const boost::asio::ip::address& address);
  void accept(Acceptor& acceptor);
  void accept_later(Acceptor& acceptor);

  EventLoop& loop_;
  std::uint16_t port_ = 0;
  std::vector<Acceptor> acceptors_;  ///< Not changed after `listen`: accepts refer to them.
  std::function<void(Socket)> welcome_;
  std::shared_ptr<void> accept_retry_;
};

}  // namespace hearth::http
