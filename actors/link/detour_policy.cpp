#include "actors/link/detour_policy.hpp"

#include <algorithm>

namespace hearth::link {

namespace {

/// Only one in this many dials of a directory may be retried through a super-peer. Otherwise the
/// homes of a dead directory would load the super-peers.
constexpr std::uint32_t tries_per_detour = 4;
/// Set in the tunnel numbers that a home chooses. A super-peer's own numbers count up from 1.
constexpr std::uint64_t detour_bit = std::uint64_t{1} << 63U;
/// A super-peer's limit on one home's tunnels to directories: two in use, and two replacing them.
constexpr std::ptrdiff_t detours_per_home_max = 4;

bool is_with(const LinkSession& session, Role role) {
  return session.peer && session.peer->role == role;
}

}  // namespace

void DetourPolicy::on_dial(std::uint64_t session, Role callee, std::uint32_t attempt) {
  if (role_ == Role::home && callee == Role::directory && attempt % tries_per_detour == 0) {
    calls_.insert(session);
  }
}

/// Returns the next super-peer session through which to retry the failed call `tried` to a
/// directory. Null if all have been tried, or if this call may not be relayed.
const LinkSession* DetourPolicy::next_carrier(const LinkSession& tried) const {
  if (!calls_.contains(tried.number)) {
    return nullptr;
  }
  const auto after = tried.via ? tried.via->session : 0;
  const auto found = std::find_if(sessions_.after(after), sessions_.end(), [](auto& each) {
    return is_with(each.second, Role::super_peer);
  });
  return found == sessions_.end() ? nullptr : &found->second;
}

Instant DetourPolicy::handshake_deadline(const LinkSession& session) const {
  const bool is_unanswered = session.heard == session.opened;
  auto patience = session.dialled ? limits_.dial_deadline : limits_.accept_deadline;
  if (const auto* next = is_unanswered ? next_carrier(session) : nullptr) {
    patience = std::min(patience, std::max(limits_.detour_after, 4 * next->peer->round_trip));
  }
  return session.opened + patience;
}

std::optional<TunnelEnd> DetourPolicy::next_tunnel(const LinkSession& failed) const {
  const auto* carrier = next_carrier(failed);
  if (carrier == nullptr) {
    return std::nullopt;
  }
  return TunnelEnd{carrier->number, detour_bit | sessions_.next_number()};
}

std::optional<std::uint64_t> DetourPolicy::expired(Instant now) const {
  const auto old = std::ranges::find_if(calls_, [&](std::uint64_t number) {
    const auto& session = sessions_.at(number);
    return session.via && now - session.opened > limits_.detour_life;
  });
  return old == calls_.end() ? std::nullopt : std::optional(*old);
}

bool DetourPolicy::admits(const TunnelEnd& end, const TunnelTable& tunnels) {
  const auto is_detour = [](const TunnelEnd& each) { return (each.tunnel & detour_bit) != 0; };
  return is_detour(end) &&
         std::ranges::count_if(tunnels.of_session(end.session), is_detour) < detours_per_home_max;
}

bool DetourPolicy::may_forward_to(const LinkSession& directory) const {
  return is_with(directory, Role::directory) && directory.backlog() <= limits_.backlog_low;
}

}  // namespace hearth::link
