#include "nodes/common/http/listener.hpp"

#include <boost/asio/ip/v6_only.hpp>
#include <fcntl.h>
#include <fmt/format.h>
#include <set>
#include <sys/socket.h>
#include <utility>

namespace hearth::http {

namespace {

namespace asio = boost::asio;
using Tcp = asio::ip::tcp;
using ErrorCodeOf = boost::system::error_code;

constexpr int backlog = 1024;
constexpr Millis accept_pause{100};  // when descriptors are used up

// The processes that a node starts must not keep our connections open.
template <class Socket>
void close_on_exec(Socket& socket) {
  ::fcntl(socket.native_handle(), F_SETFD, FD_CLOEXEC);
}

std::string text_of(const Tcp::endpoint& endpoint) {
  const auto address = endpoint.address().to_string();
  return endpoint.address().is_v6() ? fmt::format("[{}]:{}", address, endpoint.port())
                                    : fmt::format("{}:{}", address, endpoint.port());
}

}  // namespace

Result<void> Listener::listen(const std::string& host, std::uint16_t port) {
  port_ = port;
  const auto error = listen_at_all(host);
  if (!error) {
    return {};
  }
  const auto code = error == asio::error::address_in_use  ? ErrorCode::in_use
                    : error == asio::error::no_permission ? ErrorCode::not_readable
                    : error == asio::error::access_denied ? ErrorCode::not_readable
                                                          : ErrorCode::not_found;
  return Error{code, fmt::format("{}:{}: {}", host, port_, error.message())};
}

ErrorCodeOf Listener::listen_at_all(const std::string& host) {
  ErrorCodeOf error;
  Tcp::resolver resolver{loop_.context()};
  const auto found = resolver.resolve(host, "0", Tcp::resolver::passive, error);
  if (error) {
    return error;
  }
  // A name may list an address twice, or one that this machine lacks, such as ::1 without IPv6.
  std::set<asio::ip::address> tried;
  for (const auto& entry : found) {
    if (const auto address = entry.endpoint().address(); tried.insert(address).second) {
      error = listen_at(address);
    }
    if (error && error != boost::system::errc::address_not_available &&
        error != asio::error::address_family_not_supported) {
      return error;
    }
  }
  return acceptors_.empty() ? error : ErrorCodeOf();
}

ErrorCodeOf Listener::listen_at(const asio::ip::address& address) {
  ErrorCodeOf error;
  Tcp::acceptor acceptor{loop_.context()};
  const Tcp::endpoint endpoint{address, port_};
  acceptor.open(endpoint.protocol(), error);
  if (error) {
    return error;
  }
  close_on_exec(acceptor);
  ErrorCodeOf ignored;
  acceptor.set_option(Tcp::acceptor::reuse_address(true), ignored);
  if (address.is_v6()) {
    // "::" stands for every address, IPv4 included.
    acceptor.set_option(asio::ip::v6_only(!address.is_unspecified()), ignored);
  }
  acceptor.bind(endpoint, error);
  if (!error) {
    acceptor.listen(backlog, error);
  }
  if (!error) {
    port_ = acceptor.local_endpoint(error).port();  // the other addresses get the same
    acceptors_.push_back(std::move(acceptor));
  }
  return error;
}

void Listener::serve(std::function<void(Socket)> welcome) {
  welcome_ = std::move(welcome);
  for (auto& acceptor : acceptors_) {
    accept(acceptor);
  }
}

void Listener::close() {
  ErrorCodeOf ignored;
  for (auto& acceptor : acceptors_) {
    // A forked child of a host program has the socket too, and would keep the port.
    ::shutdown(acceptor.native_handle(), SHUT_RDWR);
    acceptor.close(ignored);
  }
}

std::vector<std::string> Listener::listening() const {
  std::vector<std::string> texts;
  for (const auto& acceptor : acceptors_) {
    ErrorCodeOf ignored;
    texts.push_back(text_of(acceptor.local_endpoint(ignored)));
  }
  return texts;
}

void Listener::accept(Acceptor& acceptor) {
  acceptor.async_accept(
      [self = shared_from_this(), &acceptor](const ErrorCodeOf& error, Tcp::socket socket) {
        if (!acceptor.is_open()) {
          return;
        }
        if (error) {
          self->accept_later(acceptor);
          return;
        }
        close_on_exec(socket);
        ErrorCodeOf ignored;
        socket.set_option(Tcp::no_delay(true), ignored);
        socket.set_option(asio::socket_base::keep_alive(true), ignored);
        self->welcome_(std::move(socket));
        self->accept(acceptor);
      });
}

void Listener::accept_later(Acceptor& acceptor) {
  accept_retry_ = loop_.after(accept_pause, [weak = weak_from_this(), &acceptor] {
    if (const auto self = weak.lock(); self && acceptor.is_open()) {
      self->accept(acceptor);
    }
  });
}

}  // namespace hearth::http
