#include "nodes/cluster/edge/check_queue.hpp"

#include <arpa/inet.h>
#include <array>
#include <cstddef>
#include <cstdint>
#include <linux/filter.h>
#include <sys/socket.h>
#include <utility>

namespace hearth::edge {
namespace {

constexpr std::size_t checkers_max = 64;
/// Until then, newcomers cannot push a checker out.
constexpr Millis checker_kept_for{60'000};

/// Returns the bytes 12 to 15 of the IP header of a packet from `source`. They are an IPv4 source
/// address, or the second half of an IPv6 source's /64.
std::uint32_t header_word_of(const std::string& source) {
  std::array<std::uint32_t, 4> words{};
  const bool is_v4 = ::inet_pton(AF_INET, source.c_str(), words.data()) == 1;
  if (!is_v4) {
    ::inet_pton(AF_INET6, source.c_str(), words.data());
  }
  return ntohl(words.at(is_v4 ? 0 : 1));
}

/// The first listener was bound without SO_REUSEPORT, so a second edge still finds the port in use.
UniqueFd second_listener_of(int first) {
  constexpr int yes = 1;
  constexpr int no = 0;
  sockaddr_storage storage{};
  auto* address = reinterpret_cast<sockaddr*>(&storage);
  socklen_t size = sizeof storage;
  ::getsockname(first, address, &size);
  UniqueFd second(::socket(storage.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  if (!second) {
    return {};
  }
  ::setsockopt(first, SOL_SOCKET, SO_REUSEPORT, &yes, sizeof yes);
  ::setsockopt(second.get(), SOL_SOCKET, SO_REUSEPORT, &yes, sizeof yes);
  ::setsockopt(second.get(), SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  ::setsockopt(second.get(), IPPROTO_IPV6, IPV6_V6ONLY, &no, sizeof no);
  const bool listens =
      ::bind(second.get(), address, size) == 0 && ::listen(second.get(), SOMAXCONN) == 0;
  return listens ? std::move(second) : UniqueFd();
}

}  // namespace

void CheckQueue::open(std::vector<UniqueFd>& listeners) {
  for (std::size_t i = 0, count = listeners.size(); i < count; ++i) {
    if (auto second = second_listener_of(listeners[i].get()); second && steer(second.get())) {
      listeners_.push_back(second.get());
      listeners.push_back(std::move(second));
    }
  }
}

void CheckQueue::on_health_check(const std::string& source, Instant now) {
  std::erase_if(checked_at_,
                [now](const auto& each) { return now - each.second > checker_kept_for; });
  const bool has_room = checked_at_.size() < checkers_max || checked_at_.contains(source);
  if (has_room && checked_at_.insert_or_assign(source, now).second) {
    for (const auto listener : listeners_) {
      static_cast<void>(steer(listener));  // The rule before it stays.
    }
  }
}

/// The program returns the number of a listener, in the order of `listen`. Source: socket(7).
bool CheckQueue::steer(int listener) const {
  std::vector<sock_filter> code{
      {BPF_LD | BPF_W | BPF_ABS, 0, 0, static_cast<std::uint32_t>(SKF_NET_OFF + 12)}};
  for (const auto& [source, time] : checked_at_) {
    code.push_back({BPF_JMP | BPF_JEQ | BPF_K, 0, 1, header_word_of(source)});
    code.push_back({BPF_RET | BPF_K, 0, 0, 1});
  }
  code.push_back({BPF_RET | BPF_K, 0, 0, 0});
  const sock_fprog rule{static_cast<std::uint16_t>(code.size()), code.data()};
  return ::setsockopt(listener, SOL_SOCKET, SO_ATTACH_REUSEPORT_CBPF, &rule, sizeof rule) == 0;
}

}  // namespace hearth::edge
