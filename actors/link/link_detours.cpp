// LinkMachine: a home that cannot reach a directory calls it through each of its super-peers in
// turn. The channel is that of a connection of its own, so a super-peer can neither read nor change
// what the directory says.

#include "actors/link/link_machine.hpp"

#include <algorithm>
#include <utility>

namespace hearth::link {

namespace {

/// Set in the numbers that a home chooses. Those of its super-peer count up from 1.
constexpr std::uint64_t detour_bit = std::uint64_t{1} << 63U;
/// A home uses two directories, and may be changing to two others.
constexpr std::ptrdiff_t detours_per_home_max = 4;

bool takes_detours(const LinkSession& session, Role role) {
  return session.peer && session.peer->role == role && (session.peer->features & feature_idle) != 0;
}

/// It has the class of the tunnel's bytes, which therefore cannot overtake it.
OutFrame detour_frame(std::uint64_t tunnel, BytesView body) {
  return {{.kind = FrameKind::detour, .traffic = TrafficClass::bulk, .correlation = tunnel},
          {},
          Bytes(body.begin(), body.end())};
}

}  // namespace

/// The first session with a super-peer after the one that `tried` went through, or null.
const LinkSession* LinkMachine::next_carrier(const LinkSession& tried) const {
  const auto after = tried.via ? tried.via->session : 0;
  const auto found = std::find_if(sessions_.upper_bound(after), sessions_.end(), [](auto& each) {
    return takes_detours(each.second, Role::super_peer);
  });
  return found == sessions_.end() ? nullptr : &found->second;
}

/// A try that nobody answers ends early if a super-peer can carry the next one.
Instant LinkMachine::handshake_deadline(const LinkSession& session) const {
  const bool is_unanswered = session.may_detour && session.heard == session.opened;
  auto patience = session.dialled ? limits_.dial_deadline : limits_.accept_deadline;
  if (const auto* next = is_unanswered ? next_carrier(session) : nullptr) {
    patience = std::min(patience, std::max(limits_.detour_after, 4 * next->peer->round_trip));
  }
  return session.opened + patience;
}

/// Returns whether the try that has `failed` goes on through a super-peer.
bool LinkMachine::detour(const LinkSession& failed, Instant now) {
  const auto& id = *failed.expected;
  const auto* node = plan_.wants(id) ? nodes_.find(id) : nullptr;
  if (node == nullptr || node->role != Role::directory) {
    return false;
  }
  const auto* carrier = failed.may_detour ? next_carrier(failed) : nullptr;
  auto* around = carrier != nullptr ? find(carrier->number) : nullptr;
  const TunnelEnd end{around != nullptr ? around->number : 0, detour_bit | (session_last_ + 1)};
  if (around == nullptr || !tunnels_.attach(end, session_last_ + 1)) {
    needs_no_directory_ = false;
    return false;
  }
  auto& session = add_session(
      ChannelMachine(self_, Purpose::control, Contact{node->keys, node->role, node->region}), now);
  session.via = end;
  session.dialled = true;
  session.may_detour = true;
  expect(session, id);
  push(*around, detour_frame(end.tunnel, id.view()));
  Bytes hello;
  session.channel.open(hello);
  session.spoke = now;
  transmit(session, std::move(hello));
  return true;
}

void LinkMachine::on_detour(LinkSession& session, const FrameReceived& frame, const LinkTime& at) {
  const TunnelEnd end{session.number, frame.header.correlation};
  const auto from = session.peer->role;
  const bool is_on_the_way = self_.role == Role::super_peer && from == Role::home;
  if (!is_on_the_way && (self_.role != Role::directory || from != Role::super_peer)) {
    return reject(session.number, Rejection::not_allowed, at);
  }
  if (is_on_the_way ? !pass_detour_on(end, frame.body)
                    : !accept_detour(end, session.peer->node, at)) {
    say_closed(end);
  }
}

bool LinkMachine::pass_detour_on(const TunnelEnd& end, BytesView directory_id) {
  const auto is_detour = [](const TunnelEnd& each) { return (each.tunnel & detour_bit) != 0; };
  const auto id = NodeId::from(directory_id);
  if (!id || !is_detour(end) ||
      std::ranges::count_if(tunnels_.of_session(end.session), is_detour) >= detours_per_home_max) {
    return false;
  }
  auto* directory = session_of(*id);
  const auto tunnel = ++session_last_;
  if (directory == nullptr || !takes_detours(*directory, Role::directory) ||
      directory->backlog() > limits_.backlog_low ||
      !tunnels_.bridge(end, {directory->number, tunnel})) {
    return false;
  }
  push(*directory, detour_frame(tunnel, {}));
  flush(*directory);
  return true;
}

/// All who come through one super-peer count as one source.
bool LinkMachine::accept_detour(const TunnelEnd& end, const NodeId& via, const LinkTime& at) {
  if (!tunnels_.attach(end, session_last_ + 1)) {
    return false;
  }
  find(accepted("via-" + to_text(via).substr(0, 16), at))->via = end;
  return true;
}

void LinkMachine::sweep_detours(const LinkTime& at) {
  if (self_.role != Role::home) {
    return;
  }
  const auto old = std::ranges::find_if(sessions_, [&](const auto& each) {
    const auto& session = each.second;
    return session.may_detour && session.via && at.now - session.opened > limits_.detour_life;
  });
  if (old != sessions_.end()) {
    drop(old->first, at);
  }
}

}  // namespace hearth::link
