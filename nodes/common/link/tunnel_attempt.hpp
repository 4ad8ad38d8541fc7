#pragma once

#include "messages/edge/tunnel.hpp"
#include "nodes/common/link/tunnel_dial.hpp"

#include <poll.h>
#include <set>
#include <sys/socket.h>
#include <utility>
#include <vector>

namespace hearth {

/// TunnelAttempt runs beside the `ConnectionRace` for a server's ordinary ports. It starts when
/// those have failed or have had their head start, and its functions are those of the race.
class TunnelAttempt {
 public:
  TunnelAttempt(TunnelRoute route, Instant now)
      : route_(std::move(route)), starts_at_(now + route_.head_start) {}

  [[nodiscard]] UniqueFd advance(const std::set<int>& ready, Instant now, bool has_race_failed) {
    if (socket_ && ready.contains(socket_.get())) {
      auto ended = std::exchange(socket_, {});
      char first = 0;
      if (::recv(ended.get(), &first, 1, 0) == 1 && first == edge::tunnel_opened) {
        return ended;
      }
    } else if (starts_at_ != Instant::max() && (has_race_failed || now >= starts_at_)) {
      starts_at_ = Instant::max();
      socket_ = dial_tunnel(route_);
    }
    return {};
  }

  [[nodiscard]] bool has_failed() const { return starts_at_ == Instant::max() && !socket_; }
  void watch(std::vector<pollfd>& sockets) const {
    if (socket_) {
      sockets.push_back({socket_.get(), POLLIN, 0});
    }
  }
  [[nodiscard]] Instant next_start() const { return starts_at_; }
  [[nodiscard]] const TunnelRoute& route() const { return route_; }

 private:
  TunnelRoute route_;
  Instant starts_at_;  ///< The latest time once it has started.
  UniqueFd socket_;
};

}  // namespace hearth
