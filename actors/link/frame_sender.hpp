#pragma once

#include "actors/link/link_output.hpp"
#include "actors/link/session_table.hpp"
#include "actors/link/spare_table.hpp"
#include "actors/link/tunnel_table.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace hearth::link {

/// FrameSender is the flow control of a link. It encrypts what waits in a session's outbox as far
/// as the window allows, hands it to the wire or to the session that carries the tunnel, and pauses
/// reading from a peer that reads too slowly. A session begins with `hello` or `welcome`, and
/// `send` may follow once it is authenticated. `on_written` opens the window of a connection, and
/// `on_pong` that of a tunnel. The windows are kept in the sessions, to save each frame a look-up.
/// It never ends a session, and it is pure.
class FrameSender {
 public:
  /// All arguments must outlive the sender, which appends its effects to `outputs`.
  FrameSender(const LinkLimits& limits, SessionTable& sessions, TunnelTable& tunnels,
              SpareTable& spares, std::vector<LinkOutput>& outputs)
      : limits_(limits),
        sessions_(sessions),
        tunnels_(tunnels),
        spares_(spares),
        outputs_(outputs) {}

  void hello(LinkSession& session, const std::optional<SessionTag>& spare_of = std::nullopt);
  /// Sends our identity frame to a caller that has authenticated. Does nothing if we dialled.
  void welcome(LinkSession& session, const LinkTime& at);
  /// Sends `bytes` unchanged, bypassing the outbox and the window.
  void transmit(LinkSession& session, Bytes bytes);

  void send(LinkSession& session, OutFrame frame);
  void send_control(LinkSession& session, FrameKind kind, std::uint64_t correlation,
                    TrafficClass traffic = TrafficClass::command);
  /// Notifies the peer at `end`, if it is still connected, that the tunnel is closed.
  void say_closed(const TunnelEnd& end);
  /// Sends queued frames as far as the window allows. A batching session holds back small amounts.
  void flush(LinkSession& session);
  /// While the path `is_slow`, holds frames back and sends them periodically, in fewer packets,
  /// since each lost packet stalls TCP for a round trip. Call it again at `session.batch_at`.
  void pace(LinkSession& session, bool is_slow, Instant now);

  void on_written(LinkSession& session, std::size_t unsent, Instant now);
  void on_ping(LinkSession& session, std::uint64_t correlation);
  void on_pong(LinkSession& session, std::uint64_t correlation);

 private:
  void send_waiting(LinkSession& session);
  void mark_window(LinkSession& session, Bytes& out) const;
  void pong(LinkSession& session, std::uint64_t correlation);
  void balance(LinkSession& session);

  const LinkLimits& limits_;
  SessionTable& sessions_;
  TunnelTable& tunnels_;
  SpareTable& spares_;
  std::vector<LinkOutput>& outputs_;
};

/// Builds a frame that opens a tunnel or carries its data. One traffic class keeps them in order.
[[nodiscard]] OutFrame tunnel_frame(FrameKind kind, std::uint64_t tunnel, BytesView body);

}  // namespace hearth::link
