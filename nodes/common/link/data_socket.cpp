#include "nodes/common/link/data_socket.hpp"

#include <cstddef>
#include <linux/sockios.h>
#include <linux/tcp.h>  // glibc's tcp_info lacks tcpi_bytes_acked
#include <netinet/in.h>
#include <string_view>
#include <sys/ioctl.h>
#include <sys/socket.h>

namespace hearth {
namespace {

void set(int socket, int level, int option, int value) {
  static_cast<void>(::setsockopt(socket, level, option, &value, sizeof value));
}

}  // namespace

void tune_for_parking(int socket) {
  set(socket, IPPROTO_TCP, TCP_NODELAY, 1);
  set(socket, SOL_SOCKET, SO_KEEPALIVE, 1);
  set(socket, IPPROTO_TCP, TCP_KEEPIDLE, 20);
  set(socket, IPPROTO_TCP, TCP_KEEPINTVL, 3);
  set(socket, IPPROTO_TCP, TCP_KEEPCNT, 3);
  set(socket, IPPROTO_TCP, TCP_USER_TIMEOUT, 30'000);
}

void tune_for_stream(int socket) {
  set(socket, IPPROTO_TCP, TCP_KEEPIDLE, 45);
  set(socket, IPPROTO_TCP, TCP_KEEPINTVL, 15);
  set(socket, IPPROTO_TCP, TCP_NOTSENT_LOWAT, 128 << 10);
  // BBR keeps its rate on a line that loses packets. Most systems allow it only to root.
  constexpr std::string_view bbr = "bbr";
  static_cast<void>(::setsockopt(socket, IPPROTO_TCP, TCP_CONGESTION, bbr.data(), bbr.size()));
}

void reset_when_closed(int socket) {
  const linger now{.l_onoff = 1, .l_linger = 0};
  static_cast<void>(::setsockopt(socket, SOL_SOCKET, SO_LINGER, &now, sizeof now));
}

std::optional<SendProgress> send_progress(int socket) {
  // In this order, an acknowledgement between the two calls can only lower `written`.
  tcp_info info{};
  socklen_t size = sizeof info;
  int queued = 0;
  if (::getsockopt(socket, IPPROTO_TCP, TCP_INFO, &info, &size) != 0 ||
      size < offsetof(tcp_info, tcpi_bytes_received) || ::ioctl(socket, SIOCOUTQ, &queued) != 0) {
    return std::nullopt;
  }
  return SendProgress{info.tcpi_bytes_acked,
                      info.tcpi_bytes_acked + static_cast<std::uint64_t>(queued)};
}

}  // namespace hearth
