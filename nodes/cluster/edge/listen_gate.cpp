#include "nodes/cluster/edge/listen_gate.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <cstdint>
#include <limits>
#include <linux/filter.h>
#include <sys/socket.h>

namespace hearth::edge {
namespace {

constexpr double surplus = 1.5;
constexpr double step_least = 0.25;
constexpr double share_least = 1.0 / 256;
constexpr std::size_t checkers_max = 32;
constexpr std::size_t checker_calls_max = 32;
constexpr std::size_t checker_windows_max = 30;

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

}  // namespace

void ListenGate::on_accepted(const std::string& source, Instant now) {
  ++accepted_;
  window_end_ = window_end_.value_or(now + window);
  if (const auto found = checkers_.find(source); found != checkers_.end()) {
    found->second.is_busy |= ++found->second.calls > checker_calls_max;
  }
}

void ListenGate::on_health_check(const std::string& source) {
  if (checkers_.size() < checkers_max || checkers_.contains(source)) {
    checkers_[source].windows_without_check = 0;
  }
}

void ListenGate::tick(Instant now) {
  if (!window_end_ || now < *window_end_) {
    return;
  }
  for (auto& [source, checker] : checkers_) {
    checker.calls = 0;
    ++checker.windows_without_check;
  }
  std::erase_if(checkers_, [](const auto& each) {
    return each.second.windows_without_check > checker_windows_max;
  });
  const auto accepted = static_cast<double>(std::exchange(accepted_, 0));
  const auto served = 1 - static_cast<double>(std::exchange(refused_, 0)) / std::max(accepted, 1.0);
  const auto share = std::clamp(share_ * std::max(surplus * served, step_least), share_least, 1.0);
  if (std::min(std::exchange(share_, share), share) < 1) {
    apply();
  }
  window_end_ = share < 1 ? std::optional(now + window) : std::nullopt;
}

/// The filter sees a packet from its TCP header on. Accepted sockets inherit it, so it passes all
/// but SYNs. Source: Linux, Documentation/networking/filter.rst.
void ListenGate::apply() const {
  constexpr std::uint32_t all = std::numeric_limits<std::uint32_t>::max();
  constexpr std::uint32_t flags_offset = 13;
  constexpr std::uint32_t syn = 2;
  constexpr sock_filter pass{BPF_RET | BPF_K, 0, 0, all};
  std::vector<sock_filter> code{
      {BPF_LD | BPF_B | BPF_ABS, 0, 0, flags_offset},
      {BPF_JMP | BPF_JSET | BPF_K, 1, 0, syn},
      pass,
      {BPF_LD | BPF_W | BPF_ABS, 0, 0, static_cast<std::uint32_t>(SKF_NET_OFF + 12)}};
  for (const auto& [source, checker] : checkers_) {
    if (!checker.is_busy) {
      code.insert(code.end(), {{BPF_JMP | BPF_JEQ | BPF_K, 0, 1, header_word_of(source)}, pass});
    }
  }
  code.insert(
      code.end(),
      {{BPF_LD | BPF_W | BPF_ABS, 0, 0, static_cast<std::uint32_t>(SKF_AD_OFF + SKF_AD_RANDOM)},
       {BPF_JMP | BPF_JGT | BPF_K, 1, 0, static_cast<std::uint32_t>(share_ * all)},
       pass,
       {BPF_RET | BPF_K, 0, 0, 0}});
  const sock_fprog filter{static_cast<std::uint16_t>(code.size()), code.data()};
  for (const auto listener : listeners_) {
    ::setsockopt(listener, SOL_SOCKET, share_ < 1 ? SO_ATTACH_FILTER : SO_DETACH_FILTER, &filter,
                 sizeof filter);
  }
}

}  // namespace hearth::edge
