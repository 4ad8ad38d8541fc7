#include "nodes/common/link/socket.hpp"

#include "messages/base/address_range.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <array>
#include <cerrno>
#include <cstring>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

namespace hearth {

namespace {

const sockaddr* as_sockaddr(const SocketAddress& address) {
  return reinterpret_cast<const sockaddr*>(&address.bytes);
}

ErrorCode code_of(int error) {
  switch (error) {
    case EADDRINUSE: return ErrorCode::in_use;
    case EACCES:
    case EPERM: return ErrorCode::not_readable;
    case EADDRNOTAVAIL:
    case EAFNOSUPPORT: return ErrorCode::not_found;
    case EMFILE:
    case ENFILE:
    case ENOBUFS:
    case ENOMEM: return ErrorCode::limit_reached;
    default: return ErrorCode::unreachable;
  }
}

std::string name_of_address(const std::string& host, std::uint16_t port) {
  const bool v6 = host.find(':') != std::string::npos;
  return (v6 ? "[" + host + "]:" : host + ":") + std::to_string(port);
}

template <class Value>
void set_option(int fd, int level, int option, Value value) {
  // A kernel that lacks the option still carries the connection.
  static_cast<void>(::setsockopt(fd, level, option, &value, sizeof value));
}

}  // namespace

Result<UniqueFd> listen_on(const std::string& host, std::uint16_t port) {
  const auto where = name_of_address(host, port);
  const auto address = numeric_address({host, port});
  if (!address) {
    return Error{ErrorCode::value_invalid, where + ": not a numeric address"};
  }
  UniqueFd fd(::socket(address->bytes.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const bool is_ipv6 = address->bytes.ss_family == AF_INET6;
  if (fd) {
    // A restart must not wait for connections of the last run to time out.
    set_option(fd.get(), SOL_SOCKET, SO_REUSEADDR, 1);
    if (is_ipv6) {
      set_option(fd.get(), IPPROTO_IPV6, IPV6_V6ONLY, 0);
    }
  } else if (errno == EAFNOSUPPORT && is_ipv6 && is_wildcard(host)) {
    return listen_on("0.0.0.0", port);
  }
  if (!fd || ::bind(fd.get(), as_sockaddr(*address), address->size) != 0 ||
      ::listen(fd.get(), SOMAXCONN) != 0) {
    const auto error = errno;
    return Error{code_of(error), "cannot listen on " + where + ": " + std::strerror(error)};
  }
  return fd;
}

Result<seal::Endpoint> local_endpoint(int fd) {
  SocketAddress address;
  address.size = sizeof address.bytes;
  const bool named =
      ::getsockname(fd, reinterpret_cast<sockaddr*>(&address.bytes), &address.size) == 0;
  auto endpoint = named ? numeric_endpoint(address) : seal::Endpoint{};
  if (endpoint.host.empty()) {
    return Error{ErrorCode::value_invalid, "not a listening socket"};
  }
  return endpoint;
}

seal::Endpoint numeric_endpoint(const SocketAddress& address) {
  std::array<char, NI_MAXHOST> host{};
  std::array<char, NI_MAXSERV> port{};
  if (::getnameinfo(as_sockaddr(address), address.size, host.data(), host.size(), port.data(),
                    port.size(), NI_NUMERICHOST | NI_NUMERICSERV) != 0) {
    return {};
  }
  return {host.data(), static_cast<std::uint16_t>(std::stoul(port.data()))};
}

bool is_ipv6_socket(int fd) {
  int family = AF_UNSPEC;
  socklen_t size = sizeof family;
  return ::getsockopt(fd, SOL_SOCKET, SO_DOMAIN, &family, &size) == 0 && family == AF_INET6;
}

Result<UniqueFd> start_connect(const SocketAddress& address, const SocketAddress& source) {
  UniqueFd fd(::socket(address.bytes.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!fd) {
    return Error{code_of(errno), std::strerror(errno)};
  }
  tune_connection(fd.get());
  if (source.bytes.ss_family == address.bytes.ss_family) {
    // Leaves the port to connect(2), which can use one port for several destinations.
    set_option(fd.get(), IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, 1);
    if (::bind(fd.get(), as_sockaddr(source), source.size) != 0) {
      return Error{ErrorCode::unreachable, std::strerror(errno)};
    }
  }
  if (::connect(fd.get(), as_sockaddr(address), address.size) != 0 && errno != EINPROGRESS) {
    return Error{ErrorCode::unreachable, std::strerror(errno)};
  }
  return fd;
}

Result<Listeners> listen_on_all(const std::vector<seal::Endpoint>& endpoints) {
  Listeners listeners;
  for (const auto& endpoint : endpoints) {
    auto socket = listen_on(endpoint.host, endpoint.port);
    auto address = socket ? local_endpoint(socket.value().get()) : socket.error();
    if (!address) {
      return address.error();
    }
    listeners.bound.push_back(std::move(address.value()));
    listeners.sockets.push_back(std::move(socket.value()));
  }
  return listeners;
}

void tune_connection(int fd) {
  set_option(fd, IPPROTO_TCP, TCP_NODELAY, 1);
  // The link has pings of its own, seldom ones where nobody uses it; these bound how long the
  // kernel keeps what the link has given up, and find a peer that vanished while nobody was
  // looking.
  set_option(fd, SOL_SOCKET, SO_KEEPALIVE, 1);
  set_option(fd, IPPROTO_TCP, TCP_KEEPIDLE, 300);
  set_option(fd, IPPROTO_TCP, TCP_KEEPINTVL, 5);
  set_option(fd, IPPROTO_TCP, TCP_KEEPCNT, 3);
  set_option(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, 10'000U);  // milliseconds
}

void break_connection(int fd) {
  static_cast<void>(::shutdown(fd, SHUT_RDWR));
}

Millis time_in_backlog(int fd) {
  tcp_info info{};
  socklen_t size = sizeof info;
  static_cast<void>(::getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &size));
  return Millis(info.tcpi_last_data_recv);
}

std::string peer_address(int fd) {
  SocketAddress address;
  address.size = sizeof address.bytes;
  if (::getpeername(fd, reinterpret_cast<sockaddr*>(&address.bytes), &address.size) != 0 ||
      address.bytes.ss_family == AF_UNIX) {
    return {};
  }
  const auto host = numeric_endpoint(address).host;
  return host.substr(0, host.find('%'));
}

std::string source_of(int fd) {
  const auto address = AddressRange::parse(peer_address(fd));
  return address ? address->source().address() : "unknown";
}

}  // namespace hearth
