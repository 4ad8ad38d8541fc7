#include "nodes/common/link/socket_setup.hpp"

#include "nodes/common/support/files/unique_fd.hpp"

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

namespace hearth {
namespace {

constexpr int backlog = 4096;
// A leg that vanished is noticed after 45 + 3 * 15 s of silence, or 30 s after bytes that are not
// acknowledged.
constexpr int keepalive_idle_s = 45;
constexpr int keepalive_interval_s = 15;
constexpr int keepalive_probes = 3;
constexpr int user_timeout_ms = 30'000;
constexpr std::size_t unsent_bytes = 512U << 10U;
constexpr int receive_buffer_lock = 2;  ///< SOCK_RCVBUF_LOCK of <linux/socket.h>.

void set(int socket, int level, int option, int value) {
  ::setsockopt(socket, level, option, &value, sizeof value);  // Best effort: none is vital.
}

}  // namespace

void tune_data_socket(int socket) {
  set(socket, IPPROTO_TCP, TCP_NODELAY, 1);
  set(socket, SOL_SOCKET, SO_KEEPALIVE, 1);
  set(socket, IPPROTO_TCP, TCP_KEEPIDLE, keepalive_idle_s);
  set(socket, IPPROTO_TCP, TCP_KEEPINTVL, keepalive_interval_s);
  set(socket, IPPROTO_TCP, TCP_KEEPCNT, keepalive_probes);
  set(socket, IPPROTO_TCP, TCP_USER_TIMEOUT, user_timeout_ms);
  bound_unsent(socket, unsent_bytes);
}

void allow_stalls(int socket) {
  set(socket, IPPROTO_TCP, TCP_USER_TIMEOUT, 0);
}

std::chrono::microseconds round_trip_of(int socket) {
  tcp_info info{};
  socklen_t size = sizeof info;
  ::getsockopt(socket, IPPROTO_TCP, TCP_INFO, &info, &size);
  return std::chrono::microseconds(info.tcpi_rtt);
}

bool grants_buffer(int option, std::size_t bytes) {
  const UniqueFd probe(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  set(probe.get(), SOL_SOCKET, option, static_cast<int>(bytes));
  int doubled = 0;
  socklen_t size = sizeof doubled;
  ::getsockopt(probe.get(), SOL_SOCKET, option, &doubled, &size);
  return static_cast<std::size_t>(doubled) / 2 >= bytes;
}

void bound_unread(int socket, std::size_t bytes) {
  set(socket, SOL_SOCKET, SO_RCVBUF, static_cast<int>(bytes));
  // Linux derives the largest window from the buffer only while it tunes that buffer itself.
  set(socket, IPPROTO_TCP, TCP_WINDOW_CLAMP, static_cast<int>(2 * bytes));
  // With a fixed size, Linux drops segments that it has announced room for, and the sender then
  // waits 200 ms. An unlocked buffer grows instead, by about as much as is read at once.
  int locks = 0;
  socklen_t size = sizeof locks;
  ::getsockopt(socket, SOL_SOCKET, SO_BUF_LOCK, &locks, &size);
  set(socket, SOL_SOCKET, SO_BUF_LOCK, locks & ~receive_buffer_lock);
}

void bound_unsent(int socket, std::size_t bytes) {
  set(socket, IPPROTO_TCP, TCP_NOTSENT_LOWAT, static_cast<int>(bytes));
}

void wake_after_bytes(int socket, std::size_t bytes) {
  set(socket, SOL_SOCKET, SO_RCVLOWAT, static_cast<int>(bytes));
}

Result<void> listen_for_data(int listener, const SocketSetup& setup) {
  tune_data_socket(listener);
  for (const int option : {SO_RCVBUF, SO_SNDBUF}) {
    if (setup.buffer_bytes != 0 && grants_buffer(option, setup.buffer_bytes)) {
      set(listener, SOL_SOCKET, option, static_cast<int>(setup.buffer_bytes));
    }
  }
  const auto& name = setup.congestion_control;
  if (!name.empty()) {
    ::setsockopt(listener, IPPROTO_TCP, TCP_CONGESTION, name.data(),
                 static_cast<socklen_t>(name.size()));
  }
  const int flags = ::fcntl(listener, F_GETFL);
  ::fcntl(listener, F_SETFL, flags | O_NONBLOCK);
  if (flags < 0 || ::listen(listener, backlog) != 0) {
    const auto code = errno == EADDRINUSE ? ErrorCode::in_use : ErrorCode::value_invalid;
    return Error{code, std::string("data listener: ") + std::strerror(errno)};
  }
  return {};
}

void reset_on_close(int socket) {
  const linger now{.l_onoff = 1, .l_linger = 0};
  ::setsockopt(socket, SOL_SOCKET, SO_LINGER, &now, sizeof now);
}

}  // namespace hearth
