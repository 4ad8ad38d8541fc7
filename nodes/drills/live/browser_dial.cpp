#include "nodes/drills/live/browser_dial.hpp"

#include "nodes/common/client/http_transfer.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "sim/drill/browser_habits.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstddef>
#include <cstring>
#include <netdb.h>
#include <poll.h>
#include <utility>

namespace hearth::drill {
namespace {

/// Takes addresses from `untried`, those of `family` first, until one does not fail at once.
UniqueFd begin_attempt(std::vector<DialAddress>& untried, int family) {
  while (!untried.empty()) {
    auto next = std::find_if(untried.begin(), untried.end(),
                             [family](const auto& one) { return one.address.ss_family == family; });
    if (next == untried.end()) {
      next = untried.begin();
    }
    const auto to = *next;
    untried.erase(next);
    UniqueFd socket(::socket(to.address.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    if (socket.get() < 0) {
      continue;
    }
    if (::connect(socket.get(), reinterpret_cast<const sockaddr*>(&to.address), to.length) == 0 ||
        errno == EINPROGRESS) {
      return socket;
    }
  }
  return {};
}

}  // namespace

std::vector<DialAddress> addresses_of(const std::string& url, std::uint64_t turn) {
  const auto [host, port] = cli::host_and_port_of(url);
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), port.c_str(), &hints, &found) != 0) {
    return {};
  }
  std::vector<DialAddress> addresses;
  for (const auto* each = found; each != nullptr; each = each->ai_next) {
    auto& one = addresses.emplace_back();
    std::memcpy(&one.address, each->ai_addr, each->ai_addrlen);
    one.length = each->ai_addrlen;
  }
  ::freeaddrinfo(found);
  const auto first = turn % std::max<std::size_t>(addresses.size(), 1);
  std::rotate(addresses.begin(), addresses.begin() + static_cast<std::ptrdiff_t>(first),
              addresses.end());
  return addresses;
}

UniqueFd dial_like_a_browser(std::vector<DialAddress> addresses, Instant deadline) {
  constexpr std::array families = {AF_INET6, AF_INET};
  const auto second_at = steady_now() + second_attempt_after;
  std::array<UniqueFd, families.size()> attempts;
  for (auto now = steady_now(); now < deadline; now = steady_now()) {
    std::array<pollfd, families.size()> watched{};
    for (std::size_t i = 0; i < attempts.size(); ++i) {
      if (!attempts[i] && (i == 0 || now >= second_at)) {
        attempts[i] = begin_attempt(addresses, families[i]);
      }
      watched[i] = {attempts[i].get(), POLLOUT, 0};
    }
    if (!attempts[0] && !attempts[1]) {
      break;
    }
    const auto until = now < second_at ? std::min(second_at, deadline) : deadline;
    ::poll(watched.data(), watched.size(),
           static_cast<int>(std::chrono::ceil<Millis>(until - now).count()));
    for (std::size_t i = 0; i < attempts.size(); ++i) {
      if (watched[i].revents == POLLOUT) {
        return std::move(attempts[i]);
      }
      if (watched[i].revents != 0) {
        attempts[i] = {};
      }
    }
  }
  return {};
}

}  // namespace hearth::drill
