#include "nodes/common/http/public_server.hpp"

#include "actors/runtime/source_table.hpp"
#include "nodes/common/http/http2_session.hpp"
#include "nodes/common/http/listener.hpp"
#include "nodes/common/http/session.hpp"

#include <map>
#include <unistd.h>
#include <utility>

namespace hearth::http {

class PublicServer::Impl : public std::enable_shared_from_this<PublicServer::Impl> {
 public:
  Impl(EventLoop& loop, PublicServerOptions options)
      : certificate_(std::move(options.certificate)),
        limits_(options.strangers),
        listener_(std::make_shared<Listener>(loop)) {
    SessionContext context{loop, options.limits, options.observer, std::move(options.handler)};
    context.site = std::move(options.site);
    context_ = std::make_shared<const SessionContext>(std::move(context));
  }

  Result<std::uint16_t> listen(const std::string& host, std::uint16_t port) {
    HEARTH_TRY(listener_->listen(host, port));
    listener_->serve([this](Transport::Socket socket) {
      boost::system::error_code ignored;
      const auto peer = socket.remote_endpoint(ignored).address().to_string();
      welcome(std::move(socket), peer, nullptr);
    });
    return listener_->port();
  }

  WindDown adopt(int descriptor, const std::string& peer, std::function<void()> authenticated) {
    Transport::Socket socket(context_->loop.context());
    boost::system::error_code error;
    socket.assign(boost::asio::ip::tcp::v4(), descriptor, error);
    if (error) {
      ::close(descriptor);
      return {};
    }
    socket.set_option(boost::asio::ip::tcp::no_delay(true), error);
    return welcome(std::move(socket), peer, std::move(authenticated));
  }

  void close() {
    listener_->close();
    while (!clients_.empty()) {
      drop(clients_.begin()->first);
    }
  }

  void replace_certificate(std::shared_ptr<const TlsCertificate> certificate) {
    certificate_ = std::move(certificate);
  }

  [[nodiscard]] Counts connections() const { return {strangers_.size(), members_.size()}; }

 private:
  struct Client {
    std::string source;
    bool is_proxy = false;  ///< It speaks for many sources, so only the totals limit it.
    bool is_stranger = true;
    bool is_winding_down = false;
    std::shared_ptr<const std::function<void()>> wind_down;
    std::function<void()> authenticated;
    std::shared_ptr<Transport> transport;
    std::shared_ptr<Connection> session;  ///< Null during the handshake.
    std::shared_ptr<void> deadline;       ///< Of the handshake.
    std::shared_ptr<void> lifetime;       ///< As a stranger.
  };
  using Step = void (Impl::*)(std::uint64_t number, Client& client);

  /// A function that runs `step`, if the server and the client are still there.
  std::function<void()> bound(Step step, std::uint64_t number) {
    return [weak = weak_from_this(), step, number] {
      const auto self = weak.lock();
      if (self && self->clients_.contains(number)) {
        ((*self).*step)(number, self->clients_.at(number));
      }
    };
  }

  WindDown welcome(Transport::Socket socket, const std::string& peer,
                   std::function<void()> authenticated) {
    limit_unsent_bytes(socket.native_handle());
    const auto address =
        AddressRange::parse(peer.substr(0, peer.find('%'))).value_or(AddressRange());
    const auto number = ++last_number_;
    auto& client = clients_[number];
    client.source = address.source().address();
    client.is_proxy = context_->site->is_proxy(address.address());
    client.authenticated = std::move(authenticated);
    client.lifetime = context_->loop.after(limits_.lifetime, bound(&Impl::retire, number));
    client.wind_down = std::make_shared<std::function<void()>>(bound(&Impl::wind_down, number));
    WindDown handle = client.wind_down;
    strangers_.add(number, client.source);
    const auto source = client.source;
    const auto per_source_max = client.is_proxy ? SIZE_MAX : limits_.per_source_max;
    if (certificate_) {
      shake_hands(number, std::make_shared<TlsTransport>(std::move(socket), address.address(),
                                                         budget_for(number)));
    } else {
      client.transport =
          std::make_shared<Transport>(std::move(socket), address.address(), budget_for(number));
      serve(number, client);
    }
    if (const auto* crowd = crowded_source(strangers_, source, per_source_max, limits_.total_max)) {
      context_->count_refusal("stranger_evicted");
      drop(strangers_.oldest_of(*crowd));
    }
    return handle;
  }

  std::shared_ptr<ConnectionBudget> budget_for(std::uint64_t number) {
    ConnectionBudget::Ports ports;
    ports.lifted = bound(&Impl::promote, number);
    ports.holds_more = bound(&Impl::limit_memory_soon, number);
    ports.reached = [context = context_](std::string_view why) { context->count_refusal(why); };
    return std::make_shared<ConnectionBudget>(limits_, std::move(ports));
  }

  void shake_hands(std::uint64_t number, const std::shared_ptr<TlsTransport>& transport) {
    auto& client = clients_.at(number);
    const auto fail = bound(&Impl::fail_handshake, number);
    client.transport = transport;
    client.deadline = context_->loop.after(context_->limits.head_deadline, fail);
    transport->handshake(*certificate_, [succeed = bound(&Impl::serve, number), fail](bool is_ok) {
      (is_ok ? succeed : fail)();
    });
  }

  void fail_handshake(std::uint64_t number, Client& /*client*/) {
    context_->count_refusal("handshake_failed");
    drop(number);
  }

  void serve(std::uint64_t number, Client& client) {
    client.deadline.reset();
    const auto closed = bound(&Impl::forget, number);
    const auto tls = std::dynamic_pointer_cast<TlsTransport>(client.transport);
    if (tls && tls->speaks_http2()) {
      client.session = std::make_shared<Http2Session>(tls, context_, closed);
    } else {
      client.session = std::make_shared<Session>(client.transport, context_, closed);
    }
    const auto session = client.session;  // It may close at once.
    if (client.is_winding_down) {
      session->wind_down();
    }
    session->start();
  }

  // NOLINTNEXTLINE(readability-convert-member-functions-to-static): it is a `Step`.
  void wind_down(std::uint64_t /*number*/, Client& client) {
    client.is_winding_down = true;
    if (const auto session = client.session) {
      session->wind_down();
    }
  }

  void retire(std::uint64_t number, Client& client) {
    client.lifetime = context_->loop.after(limits_.grace, bound(&Impl::cut_off, number));
    client.transport->budget()->expire();
    if (const auto session = client.session) {
      session->retire();
    }
  }

  void cut_off(std::uint64_t number, Client& /*client*/) { drop(number); }

  /// The source that must give up a connection after `source` has added one, or null.
  static const std::string* crowded_source(const SourceTable& table, const std::string& source,
                                           std::size_t per_source_max, std::size_t total_max) {
    if (table.count_of(source) > per_source_max) {
      return &source;
    }
    return table.size() > total_max ? &table.heaviest() : nullptr;
  }

  void promote(std::uint64_t number, Client& client) {
    client.is_stranger = false;
    client.lifetime.reset();
    strangers_.remove(number);
    members_.add(number, client.source);
    if (client.authenticated) {
      client.authenticated();
    }
    context_->loop.post(bound(&Impl::limit_members, number));
  }

  /// Closes an idle connection if the crowd has one, and spares those that have played longest.
  void limit_members(std::uint64_t /*number*/, Client& client) {
    const auto most = context_->limits.connections_max;
    const auto* crowd =
        crowded_source(members_, client.source, client.is_proxy ? most : most / 2, most);
    if (crowd == nullptr) {
      return;
    }
    std::uint64_t victim = 0;
    bool is_idle = false;
    for (const auto& [number, other] : clients_) {
      if (!is_idle && !other.is_stranger && other.source == *crowd) {
        victim = number;
        is_idle = other.session->waiting();
      }
    }
    context_->count_refusal(is_idle ? "evicted" : "connections_full");
    drop(victim);
  }

  void limit_memory_soon(std::uint64_t number, Client& /*client*/) {
    context_->loop.post(bound(&Impl::limit_memory, number));
  }

  void limit_memory(std::uint64_t /*number*/, Client& /*client*/) {
    while (held_by_strangers() > limits_.held_bytes_max) {
      context_->count_refusal("stranger_memory");
      drop(strangers_.victim());
    }
  }

  [[nodiscard]] std::uint64_t held_by_strangers() const {
    std::uint64_t bytes = 0;
    for (const auto& [number, client] : clients_) {
      bytes += client.is_stranger ? client.transport->budget()->held_bytes() : 0;
    }
    return bytes;
  }

  void forget(std::uint64_t number, Client& client) {
    (client.is_stranger ? strangers_ : members_).remove(number);
    clients_.erase(number);
  }

  void drop(std::uint64_t number) {
    const auto transport = clients_.at(number).transport;
    const auto session = clients_.at(number).session;
    forget(number, clients_.at(number));
    if (session) {
      session->close();
    }
    transport->close();
  }

  std::shared_ptr<const TlsCertificate> certificate_;
  StrangerLimits limits_;
  std::shared_ptr<Listener> listener_;
  std::shared_ptr<const SessionContext> context_;
  std::map<std::uint64_t, Client> clients_;
  SourceTable strangers_;
  SourceTable members_;
  std::uint64_t last_number_ = 0;
};

PublicServer::PublicServer(EventLoop& loop, PublicServerOptions options)
    : impl_(std::make_shared<Impl>(loop, std::move(options))) {}

PublicServer::~PublicServer() {
  impl_->close();
}

Result<std::uint16_t> PublicServer::listen(const std::string& host, std::uint16_t port) {
  return impl_->listen(host, port);
}

WindDown PublicServer::adopt(int socket, const std::string& peer,
                             std::function<void()> authenticated) {
  return impl_->adopt(socket, peer, std::move(authenticated));
}

void PublicServer::replace_certificate(std::shared_ptr<const TlsCertificate> certificate) {
  impl_->replace_certificate(std::move(certificate));
}

PublicServer::Counts PublicServer::connections() const {
  return impl_->connections();
}

}  // namespace hearth::http
