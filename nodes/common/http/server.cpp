#include "nodes/common/http/server.hpp"

#include "nodes/common/http/listener.hpp"
#include "nodes/common/http/session.hpp"

#include <map>
#include <netinet/tcp.h>
#include <utility>

namespace hearth::http {

void limit_unsent_bytes(int socket) {
  constexpr int bytes_max = 128 << 10;
  static_cast<void>(
      ::setsockopt(socket, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &bytes_max, sizeof bytes_max));
}

class Server::Impl : public std::enable_shared_from_this<Server::Impl> {
 public:
  Impl(EventLoop& loop, ServerOptions options)
      : loop_(loop), options_(std::move(options)), listener_(std::make_shared<Listener>(loop)) {}

  Result<void> listen() {
    if (auto bound = listener_->listen(options_.host, options_.port); !bound) {
      return bound;
    }
    context_ = std::make_shared<SessionContext>(
        SessionContext{loop_, options_.limits, options_.observer, options_.handler,
                       HostCheck{options_.host, port(), options_.aliases}, options_.host_optional,
                       options_.capitalises_fields, options_.body_too_large});
    return {};
  }

  void serve() {
    listener_->serve([weak = weak_from_this()](Listener::Socket socket) {
      if (const auto self = weak.lock()) {
        self->welcome(std::move(socket));
      }
    });
  }

  void close() {
    listener_->close();
    for (const auto& [number, session] : std::exchange(sessions_, {})) {
      session->close();
    }
  }

  [[nodiscard]] std::uint16_t port() const { return listener_->port(); }
  [[nodiscard]] std::size_t connections() const { return sessions_.size(); }
  [[nodiscard]] std::vector<std::string> listening() const { return listener_->listening(); }

 private:
  void welcome(Listener::Socket socket) {
    if (sessions_.size() >= options_.limits.connections_max && !evict()) {
      context_->count_refusal("connections_full");
      return;
    }
    boost::system::error_code ignored;
    limit_unsent_bytes(socket.native_handle());
    auto peer = socket.remote_endpoint(ignored).address().to_string();
    const auto number = ++last_session_;
    auto session =
        std::make_shared<Session>(std::make_shared<Transport>(std::move(socket), std::move(peer)),
                                  context_, [weak = weak_from_this(), number] {
                                    if (const auto self = weak.lock()) {
                                      self->sessions_.erase(number);
                                    }
                                  });
    sessions_.emplace(number, session);
    session->start();
  }

  /// Closes the connection that has waited longest without a request being answered.
  bool evict() {
    std::shared_ptr<Session> oldest;
    for (const auto& [number, session] : sessions_) {
      if (session->waiting() && (!oldest || session->waiting_since() < oldest->waiting_since())) {
        oldest = session;
      }
    }
    if (oldest) {
      context_->count_refusal("evicted");
      oldest->close();
    }
    return oldest != nullptr;
  }

  EventLoop& loop_;
  ServerOptions options_;
  std::shared_ptr<Listener> listener_;
  std::shared_ptr<const SessionContext> context_;
  std::map<std::uint64_t, std::shared_ptr<Session>> sessions_;
  std::uint64_t last_session_ = 0;
};

Result<std::unique_ptr<Server>> Server::listen(EventLoop& loop, ServerOptions options) {
  auto impl = std::make_shared<Impl>(loop, std::move(options));
  if (const auto bound = impl->listen(); !bound) {
    return bound.error();
  }
  return std::unique_ptr<Server>(new Server{std::move(impl)});
}

Server::Server(std::shared_ptr<Impl> impl) : impl_(std::move(impl)) {}

Server::~Server() {
  close();
}

void Server::serve() {
  impl_->serve();
}
void Server::close() {
  impl_->close();
}
std::uint16_t Server::port() const {
  return impl_->port();
}
std::vector<std::string> Server::listening() const {
  return impl_->listening();
}
std::size_t Server::connections() const {
  return impl_->connections();
}

}  // namespace hearth::http
