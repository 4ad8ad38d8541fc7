#pragma once

#include <array>
#include <boost/asio/generic/stream_protocol.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/steady_timer.hpp>
#include <memory>

namespace hearth {

/// TunnelPump is one end of a tunnel. Once that is set up, it copies between a TLS connection and
/// a plain socket. It lives for as long as an operation is pending, on one thread.
class TunnelPump : public std::enable_shared_from_this<TunnelPump> {
 public:
  using Failure = boost::system::error_code;

  TunnelPump(boost::asio::ip::tcp::socket socket, boost::asio::ssl::context& context);

  /// Aborts the tunnel unless `pump` is called within ten seconds.
  void limit_setup();
  /// Copies in both directions. The end of one is passed on, and a failure resets both sockets.
  void pump();
  void abort();

  /// A completion handler that goes on with `next`, or aborts after a failure.
  template <class Next>
  [[nodiscard]] auto then(const Next& next) {
    return [self = shared_from_this(), next](const Failure& failure, const auto&... results) {
      if (failure || self->is_aborted_) {
        self->abort();
      } else {
        next(results...);
      }
    };
  }

  boost::asio::ssl::stream<boost::asio::ip::tcp::socket> tls;
  boost::asio::generic::stream_protocol::socket plain;

 private:
  using Buffer = std::array<char, 64U << 10U>;

  template <class From, class To>
  void copy(From& from, To& to, Buffer& buffer);

  boost::asio::steady_timer deadline_;
  bool is_aborted_ = false;
  std::unique_ptr<std::array<Buffer, 2>> buffers_;
};

}  // namespace hearth
