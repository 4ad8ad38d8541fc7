#include "nodes/common/link/connection_race.hpp"

#include "nodes/common/link/address_history.hpp"
#include "nodes/common/link/socket.hpp"

#include <algorithm>
#include <utility>

namespace hearth {
namespace {

// Source: RFC 8305, section 8.
constexpr Millis resolution_delay{50};
constexpr Millis attempt_delay{250};

bool has_connected(int socket) {
  int error = 0;
  socklen_t size = sizeof error;
  return ::getsockopt(socket, SOL_SOCKET, SO_ERROR, &error, &size) == 0 && error == 0;
}

}  // namespace

ConnectionRace::ConnectionRace(std::size_t endpoints, std::optional<std::uint32_t> rotation,
                               Instant now, const SocketAddress& source)
    : unresolved_(endpoints),
      rotation_(rotation),
      next_start_(now + (rotation ? attempt_delay : resolution_delay)),
      source_(source) {}

void ConnectionRace::resolved(std::size_t position, const std::vector<SocketAddress>& addresses) {
  for (std::size_t i = 0; i < addresses.size(); ++i) {
    candidates_.push_back({position, addresses[(i + rotation_.value_or(0)) % addresses.size()]});
  }
  std::stable_sort(candidates_.begin(), candidates_.end(), [](const auto& left, const auto& right) {
    return left.position < right.position;
  });
  --unresolved_;
  if (unresolved_ == 0 && attempts_.empty()) {
    next_start_ = {};
  }
}

UniqueFd ConnectionRace::advance(const std::set<int>& ready, Instant now) {
  const auto has_ended = [&](const Attempt& each) { return ready.contains(each.socket.get()); };
  for (auto& attempt : attempts_) {
    if (has_ended(attempt) && has_connected(attempt.socket.get())) {
      remember_reachable(attempt.address);
      return std::move(attempt.socket);
    }
  }
  if (std::erase_if(attempts_, has_ended) != 0) {
    next_start_ = now;
  }
  while (now >= next_start()) {
    const auto address = take_candidate();
    if (auto socket = start_connect(address, source_)) {
      attempts_.push_back({std::move(socket.value()), address});
      next_start_ = now + attempt_delay;
    }
  }
  return {};
}

/// Prefers what has worked, then the other address family, then the order of the list.
SocketAddress ConnectionRace::take_candidate() {
  const auto merit = [this](const Candidate& each) {
    return std::pair(rotation_ ? 0 : reachability_rank(each.address),
                     each.address.bytes.ss_family != last_family_);
  };
  const auto best = std::max_element(
      candidates_.begin(), candidates_.end(),
      [&](const auto& left, const auto& right) { return merit(left) < merit(right); });
  const auto address = best->address;
  candidates_.erase(best);
  last_family_ = address.bytes.ss_family;
  return address;
}

bool ConnectionRace::has_failed() const {
  return unresolved_ == 0 && candidates_.empty() && attempts_.empty();
}

void ConnectionRace::watch(std::vector<pollfd>& sockets) const {
  for (const auto& attempt : attempts_) {
    sockets.push_back({attempt.socket.get(), POLLOUT, 0});
  }
}

Instant ConnectionRace::next_start() const {
  return candidates_.empty() ? Instant::max() : next_start_;
}

}  // namespace hearth
