// LinkMachine: a home that nobody uses. It sends its super-peers beats in place of pings, and while
// it is dormant, its directories are parked: they wait in `awaited_`, without a connection.

#include "actors/link/link_machine.hpp"

#include <utility>

namespace hearth::link {

void LinkMachine::set_idle(const Idle& order, const LinkTime& at) {
  if (order.is_unused != idle_.is_unused) {
    beat_due_ = order.is_unused ? at.now : Instant::max();
    for (auto& [number, session] : sessions_) {
      if (std::exchange(session.beats, false)) {
        expect_word(session, at.now);
        ping(session, at.now);
        next_check_ = at.now;
      }
    }
  }
  idle_ = order;
  dial_awaited(at);
  sweep_idle(at);
}

bool LinkMachine::is_parked(const NodeId& node) const {
  const auto* listed = idle_.is_dormant && !keeps_directories_ ? nodes_.find(node) : nullptr;
  return listed != nullptr && listed->role == Role::directory;
}

/// A directory that owes an answer is left at a later sweep.
void LinkMachine::park_directories(const LinkTime& at) {
  for (const auto& node : plan_.wanted()) {
    if (is_parked(node) && requests_.usage_of(node).in_flight == 0) {
      let_go(node, at);
      awaited_.insert(node);
      needs_no_directory_ = true;
    }
  }
}

void LinkMachine::dial_awaited(const LinkTime& at) {
  for (const auto& node : std::exchange(awaited_, {})) {
    order(Dial{node}, at);
  }
}

void LinkMachine::sweep_idle(const LinkTime& at) {
  if (idle_.is_dormant) {
    park_directories(at);
  }
  if (at.now < beat_due_) {
    return;
  }
  beat_due_ = at.now + limits_.beat_period;
  for (auto& [number, session] : sessions_) {
    if (session.peer && session.peer->role == Role::super_peer &&
        (session.peer->features & feature_idle) != 0) {
      session.beats = true;
      push_frame(session, FrameKind::beat, 0, TrafficClass::command);
      flush(session);
    }
  }
}

void LinkMachine::on_beat(LinkSession& session, const LinkTime& at) {
  if (self_.role == Role::super_peer && session.peer->role == Role::home) {
    session.beats = true;
    push_frame(session, FrameKind::beat, 0, TrafficClass::command);
    flush(session);
  } else if (self_.role != Role::home || session.peer->role != Role::super_peer) {
    reject(session.number, Rejection::not_allowed, at);
  }
}

void LinkMachine::on_wake(const LinkSession& session, BytesView body, const LinkTime& at) {
  const auto home = NodeId::from(body);
  if (self_.role == Role::home && session.peer->role == Role::super_peer) {
    outputs_.emplace_back(AccountChanging{});
  } else if (self_.role == Role::super_peer && session.peer->role == Role::directory && home) {
    if (const auto* to = session_of(*home); to != nullptr && to->peer->role == Role::home) {
      send_wake(*home, {});
    }
  } else {
    reject(session.number, Rejection::not_allowed, at);
  }
}

void LinkMachine::send_wake(const NodeId& to, BytesView body) {
  auto* session = session_of(to);
  if (session != nullptr && (session->peer->features & feature_idle) != 0 &&
      session->backlog() < limits_.backlog_low) {
    push(*session, OutFrame{{.kind = FrameKind::wake}, {}, Bytes(body.begin(), body.end())});
    flush(*session);
  }
}

}  // namespace hearth::link
