#include "actors/link/frame_sender.hpp"

#include "messages/base/probe.hpp"

#include <algorithm>
#include <utility>

namespace hearth::link {

namespace {

/// A window is asked about this many times while it fills.
constexpr std::size_t marks_per_window = 4;
/// So much fills packets by itself.
constexpr std::size_t batch_bytes_max = std::size_t{16} << 10U;

}  // namespace

OutFrame tunnel_frame(FrameKind kind, std::uint64_t tunnel, BytesView body) {
  return {{.kind = kind, .traffic = TrafficClass::bulk, .correlation = tunnel},
          {},
          Bytes(body.begin(), body.end())};
}

void FrameSender::hello(LinkSession& session, const std::optional<SessionTag>& spare_of) {
  Bytes out;
  session.channel.open(out, spare_of);
  transmit(session, std::move(out));
}

void FrameSender::welcome(LinkSession& session, const LinkTime& at) {
  if (!session.dialled) {
    Bytes out;
    session.channel.welcome(at, out);
    transmit(session, std::move(out));
  }
}

void FrameSender::send(LinkSession& session, OutFrame frame) {
  session.outbox.push(std::move(frame));
  flush(session);
}

void FrameSender::send_control(LinkSession& session, FrameKind kind, std::uint64_t correlation,
                               TrafficClass traffic) {
  spares_.hurry(session.number);  // A late ping or pong would make a peer seem silent.
  const auto error =
      kind == FrameKind::pong && session.is_late ? ErrorCode::timed_out : ErrorCode::none;
  send(session, {{.kind = kind, .traffic = traffic, .error = error, .correlation = correlation}});
}

void FrameSender::say_closed(const TunnelEnd& end) {
  auto* session = sessions_.find(end.session);
  if (session != nullptr && session->peer) {
    send_control(*session, FrameKind::tunnel_closed, end.tunnel, TrafficClass::bulk);
  }
}

/// A lost packet holds up everything behind it for a round trip, so on a slow line fewer and fuller
/// packets arrive sooner than many small ones.
void FrameSender::flush(LinkSession& session) {
  if (!session.batch_at || session.outbox.bytes() >= batch_bytes_max) {
    send_waiting(session);
  }
}

void FrameSender::pace(LinkSession& session, bool is_slow, Instant now) {
  if (session.batch_at ? *session.batch_at <= now : is_slow) {
    session.batch_at = is_slow ? std::optional(now + limits_.batch_period) : std::nullopt;
    send_waiting(session);
    spares_.hurry(session.number);
  }
}

void FrameSender::send_waiting(LinkSession& session) {
  const auto most = session.via ? limits_.tunnel_window : limits_.unsent_max;
  Bytes out;
  while (session.channel.proven() && session.unsent + out.size() < most) {
    const auto part = session.outbox.front();
    if (!part) {
      break;
    }
    session.channel.send(part->header, part->body, out);
    if (part->header.kind == FrameKind::tunnel) {
      tunnels_.unqueue(TunnelEnd{session.number, part->header.correlation}, part->body.size());
    }
    session.outbox.pop();
    mark_window(session, out);
  }
  if (!out.empty()) {
    transmit(session, std::move(out));
  }
  balance(session);
}

void FrameSender::mark_window(LinkSession& session, Bytes& out) const {
  const auto sent = session.sent + out.size();
  if (!session.via || sent - session.marked < limits_.tunnel_window / marks_per_window) {
    return;
  }
  session.channel.send({.kind = FrameKind::ping, .correlation = sent}, {}, out);
  session.marked = sent;
}

void FrameSender::transmit(LinkSession& session, Bytes bytes) {
  spares_.sent(session.number, session.sent, bytes);
  session.unsent += bytes.size();
  session.sent += bytes.size();
  if (!session.via) {
    auto* last = outputs_.empty() ? nullptr : std::get_if<SendBytes>(&outputs_.back());
    if (last != nullptr && last->connection == session.number) {
      last->bytes.insert(last->bytes.end(), bytes.begin(), bytes.end());
    } else {
      outputs_.emplace_back(SendBytes{session.number, std::move(bytes)});
    }
    return;
  }
  auto* around = sessions_.find(session.via->session);
  if (around == nullptr) {
    HEARTH_PROBE(true, "link: a tunnel sends into a session that closes");
    return;  // it is closing, and this session with it
  }
  auto rest = BytesView(bytes);
  while (!rest.empty()) {
    const auto part = rest.first(std::min(rest.size(), ChannelMachine::body_bytes_max));
    rest = rest.subspan(part.size());
    around->outbox.push(tunnel_frame(FrameKind::tunnel, session.via->tunnel, part));
  }
  flush(*around);
}

void FrameSender::on_written(LinkSession& session, std::size_t unsent, Instant now) {
  // The kernel takes a ping even if the peer hangs, so only progress on a backlog counts.
  const bool has_backlog = unsent > 0 || session.outbox.bytes() > 0;
  if (unsent < session.unsent && has_backlog) {
    session.heard = now;  // it takes what we send
  }
  session.unsent = unsent;
  flush(session);
}

void FrameSender::on_ping(LinkSession& session, std::uint64_t correlation) {
  if (session.via && session.paused) {
    HEARTH_PROBE(true, "link: a tunnel owes a pong");
    session.pong_owed = correlation;
    return;
  }
  pong(session, correlation);
}

void FrameSender::on_pong(LinkSession& session, std::uint64_t correlation) {
  if (session.via && correlation <= session.sent && session.sent - correlation < session.unsent) {
    session.unsent = session.sent - correlation;
    flush(session);
  }
}

/// In a tunnel it goes past the window: what opens the other side's must not wait for our own,
/// whose pong the other side may owe until it has sent what it has.
void FrameSender::pong(LinkSession& session, std::uint64_t correlation) {
  if (!session.via) {
    return send_control(session, FrameKind::pong, correlation);
  }
  Bytes out;
  session.channel.send({.kind = FrameKind::pong, .correlation = correlation}, {}, out);
  transmit(session, std::move(out));
  balance(session);
}

/// Stops taking requests from a peer that does not take answers.
void FrameSender::balance(LinkSession& session) {
  const auto backlog = session.backlog();
  if (!session.paused && backlog > limits_.backlog_high) {
    session.paused = true;
    HEARTH_PROBE(true, "link: reading pauses for back-pressure");
    outputs_.emplace_back(Counted{LinkCount::paused});
    if (!session.via) {
      outputs_.emplace_back(PauseReading{session.number});
    }
  } else if (session.paused && backlog < limits_.backlog_low) {
    session.paused = false;
    if (!session.via) {
      outputs_.emplace_back(ResumeReading{session.number});
    } else if (session.pong_owed) {
      pong(session, *std::exchange(session.pong_owed, std::nullopt));
    }
  }
}

}  // namespace hearth::link
