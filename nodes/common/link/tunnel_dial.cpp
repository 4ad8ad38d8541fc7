#include "nodes/common/link/tunnel_dial.hpp"

#include "messages/edge/tunnel.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/link/connector.hpp"
#include "nodes/common/link/tunnel_pump.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>
#include <openssl/evp.h>
#include <string>
#include <sys/socket.h>
#include <utility>

namespace hearth {

namespace {

namespace asio = boost::asio;

constexpr std::size_t proxy_answer_bytes_max = 16U << 10U;
constexpr Millis edge_patience{10'000};

/// Source: RFC 9110, 9.3.6, and RFC 7617.
std::string proxy_request(const seal::Endpoint& edge, const std::string& credentials) {
  auto request = "CONNECT " + to_text(edge) + " HTTP/1.1\r\nHost: " + to_text(edge) + "\r\n";
  if (!credentials.empty()) {
    const Bytes plain(credentials.begin(), credentials.end());
    Bytes encoded(plain.size() / 3 * 4 + 5);
    const auto size = EVP_EncodeBlock(encoded.data(), plain.data(), static_cast<int>(plain.size()));
    request.append("Proxy-Authorization: Basic ").append(encoded.begin(), encoded.begin() + size);
    request += "\r\n";
  }
  return request + "\r\n";
}

/// The client's end. It does not check the edge's certificate: the server proves itself inside.
class OutgoingTunnel final : public TunnelPump {
 public:
  OutgoingTunnel(asio::io_context& loop, asio::ssl::context& context, TunnelRoute route)
      : TunnelPump(asio::ip::tcp::socket(loop), context), route_(std::move(route)) {}

  void start(UniqueFd near_end, UniqueFd connected) {
    Failure failure;
    plain.assign({AF_UNIX, 0}, near_end.release(), failure);
    tls.next_layer().assign(asio::ip::tcp::v4(), connected.release(), failure);
    tls.next_layer().set_option(asio::ip::tcp::no_delay(true), failure);
    limit_setup();
    if (!route_.proxy) {
      shake_hands();
      return;
    }
    text_ = proxy_request(route_.edge, route_.proxy->credentials);
    asio::async_write(tls.next_layer(), asio::buffer(text_), then([this](std::size_t /*size*/) {
                        text_.clear();
                        asio::async_read_until(
                            tls.next_layer(), asio::dynamic_buffer(text_, proxy_answer_bytes_max),
                            "\r\n\r\n", then([this](std::size_t /*size*/) { hear_proxy(); }));
                      }));
  }

 private:
  void hear_proxy() {
    const auto status = text_.substr(text_.find(' ') + 1, 3);
    if (status.starts_with('2')) {
      shake_hands();
    } else {
      logs::warning("tunnel.refused",
                    "the proxy refuses to connect to the edge: check https_proxy and its password",
                    {{"status", status}});
    }
  }

  void shake_hands() {
    const auto& host = route_.edge.host;
    auto name = host.starts_with(edge::tunnel_label)
                    ? host
                    : std::string(edge::tunnel_label) +
                          (numeric_address(route_.edge) ? "invalid" : host);
    SSL_ctrl(tls.native_handle(), SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name,
             name.data());
    text_ = to_text(route_.server) + "\n";
    tls.async_handshake(asio::ssl::stream_base::client, then([this] {
                          asio::async_write(tls, asio::buffer(text_),
                                            then([this](std::size_t /*size*/) { pump(); }));
                        }));
  }

  TunnelRoute route_;
  std::string text_;
};

class TunnelThread {
 public:
  TunnelThread() { loop_.start(); }
  TunnelThread(const TunnelThread&) = delete;
  TunnelThread& operator=(const TunnelThread&) = delete;
  ~TunnelThread() {
    connector_.stop();
    loop_.stop();
  }

  void dial(const TunnelRoute& route, UniqueFd near_end) {
    const auto near = std::make_shared<UniqueFd>(std::move(near_end));
    const auto go_on = [this, route, near](UniqueFd socket) {
      loop_.post([this, route, near, far = std::make_shared<UniqueFd>(std::move(socket))] {
        if (*far) {
          std::make_shared<OutgoingTunnel>(loop_.context(), context_, route)
              ->start(std::move(*near), std::move(*far));
        }
      });
    };
    connector_.connect_within(edge_patience, route.proxy ? route.proxy->endpoint : route.edge,
                              go_on);
  }

 private:
  asio::ssl::context context_{asio::ssl::context::tls_client};
  http::EventLoop loop_;
  Connector connector_;
};

}  // namespace

UniqueFd dial_tunnel(const TunnelRoute& route) {
  static TunnelThread tunnels;
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    return {};
  }
  tunnels.dial(route, UniqueFd(ends[1]));
  return UniqueFd(ends[0]);
}

}  // namespace hearth
