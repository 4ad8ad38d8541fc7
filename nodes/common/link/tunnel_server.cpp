#include "nodes/common/link/tunnel_server.hpp"

#include "messages/edge/tunnel.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/common/link/connector.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/link/tunnel_pump.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>
#include <openssl/evp.h>
#include <openssl/x509.h>
#include <string>
#include <utility>

namespace hearth {

namespace {

constexpr Millis server_patience{5000};

/// Nobody checks it, because the sessions inside a tunnel have their own keys.
bool use_throwaway_certificate(SSL_CTX* context) {
  const std::unique_ptr<EVP_PKEY, void (*)(EVP_PKEY*)> key(
      EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"), EVP_PKEY_free);
  const std::unique_ptr<X509, void (*)(X509*)> certificate(X509_new(), X509_free);
  return key && certificate && X509_set_pubkey(certificate.get(), key.get()) == 1 &&
         X509_gmtime_adj(X509_getm_notBefore(certificate.get()), 0) != nullptr &&
         X509_gmtime_adj(X509_getm_notAfter(certificate.get()), 10L * 365 * 86'400) != nullptr &&
         X509_sign(certificate.get(), key.get(), EVP_sha256()) > 0 &&
         SSL_CTX_use_cert_and_key(context, certificate.get(), key.get(), nullptr, 1) == 1;
}

}  // namespace

class TunnelServer::Impl {
 public:
  Impl(Permit permit, Check is_ready, Check is_overloaded, std::string cluster)
      : permit_(std::move(permit)),
        is_ready_(std::move(is_ready)),
        is_overloaded_(std::move(is_overloaded)),
        cluster_(std::move(cluster)) {}
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;
  ~Impl() {
    loop_.stop();
    connector_.stop();
  }

  Result<void> start() {
    HEARTH_TRY_VALUE(listener, listen_on("127.0.0.1", 0));
    HEARTH_TRY_VALUE(bound, local_endpoint(listener.get()));
    if (!use_throwaway_certificate(context_.native_handle())) {
      return Error{ErrorCode::value_invalid, "OpenSSL cannot make a certificate for tunnels"};
    }
    port_ = bound.port;
    acceptor_.assign(boost::asio::ip::tcp::v4(), listener.release());
    accept();
    loop_.start();
    return {};
  }

  [[nodiscard]] std::uint16_t port() const { return port_; }

 private:
  using Tunnel = std::shared_ptr<TunnelPump>;

  void accept() {
    acceptor_.async_accept(
        [this](TunnelPump::Failure failure, boost::asio::ip::tcp::socket socket) {
          if (failure) {
            pause_ = loop_.after(Millis{100}, [this] { accept(); });
            return;
          }
          socket.set_option(boost::asio::ip::tcp::no_delay(true), failure);
          const auto tunnel = std::make_shared<TunnelPump>(std::move(socket), context_);
          tunnel->limit_setup();
          tunnel->tls.async_handshake(boost::asio::ssl::stream_base::server,
                                      tunnel->then([this, tunnel] { read_line(tunnel); }));
          accept();
        });
  }

  /// The client sends nothing after its line until it is answered.
  void read_line(const Tunnel& tunnel) {
    const auto line = std::make_shared<std::string>();
    const auto take = [this, tunnel, line](std::size_t size) {
      const auto server = parse_endpoint(line->substr(0, size - 1));
      if (line->starts_with("GET /healthz ")) {
        const bool is_ready = is_ready_();
        respond(tunnel, is_ready, std::string(is_ready ? edge::check_answer : edge::check_refusal));
      } else if (line->starts_with("GET /cluster ")) {
        respond(tunnel, true, std::string(edge::cluster_answer) + cluster_ + "\n");
      } else if (server && size == line->size() && permit_(server.value())) {
        dial(tunnel, server.value());
      }
    };
    boost::asio::async_read_until(tunnel->tls,
                                  boost::asio::dynamic_buffer(*line, edge::tunnel_line_bytes_max),
                                  '\n', tunnel->then(take));
  }

  void respond(const Tunnel& tunnel, bool is_ready, const std::string& body) const {
    const auto answer = std::make_shared<const std::string>(
        std::string("HTTP/1.1 ") + (is_ready ? "200 OK" : "503 Service Unavailable") +
        (is_overloaded_ && is_overloaded_() ? "\r\nRetry-After: 1" : "") +
        "\r\nConnection: close\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n" +
        body);
    boost::asio::async_write(tunnel->tls, boost::asio::buffer(*answer),
                             tunnel->then([tunnel, answer](std::size_t /*size*/) {
                               tunnel->tls.async_shutdown(tunnel->then([] {}));
                             }));
  }

  void dial(const Tunnel& tunnel, const seal::Endpoint& server) {
    connector_.connect_within(server_patience, server, [this, tunnel](UniqueFd socket) {
      loop_.post([tunnel, far = std::make_shared<UniqueFd>(std::move(socket))] {
        join(tunnel, std::move(*far));
      });
    });
  }

  static void join(const Tunnel& tunnel, UniqueFd server) {
    if (!server) {
      tunnel->abort();
      return;
    }
    TunnelPump::Failure ignored;
    tunnel->plain.assign({AF_INET, IPPROTO_TCP}, server.release(), ignored);
    boost::asio::async_write(tunnel->tls, boost::asio::buffer(&edge::tunnel_opened, 1),
                             tunnel->then([tunnel](std::size_t /*size*/) { tunnel->pump(); }));
  }

  Permit permit_;
  Check is_ready_;
  Check is_overloaded_;
  std::string cluster_;
  boost::asio::ssl::context context_{boost::asio::ssl::context::tls_server};
  http::EventLoop loop_;
  boost::asio::ip::tcp::acceptor acceptor_{loop_.context()};
  Connector connector_;
  std::shared_ptr<void> pause_;
  std::uint16_t port_ = 0;
};

TunnelServer::TunnelServer(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
TunnelServer::~TunnelServer() = default;

Result<std::unique_ptr<TunnelServer>> TunnelServer::start(Permit permit, Check is_ready,
                                                          Check is_overloaded,
                                                          std::string cluster) {
  auto impl = std::make_unique<Impl>(std::move(permit), std::move(is_ready),
                                     std::move(is_overloaded), std::move(cluster));
  HEARTH_TRY(impl->start());
  return std::unique_ptr<TunnelServer>(new TunnelServer(std::move(impl)));
}

std::uint16_t TunnelServer::port() const {
  return impl_->port();
}

}  // namespace hearth
