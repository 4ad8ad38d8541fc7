#pragma once

#include "actors/link/channel_machine.hpp"
#include "actors/link/inbound_table.hpp"
#include "actors/link/outbox.hpp"
#include "actors/link/reassembly.hpp"
#include "actors/link/stream_merge.hpp"
#include "actors/link/tunnel_table.hpp"
#include "actors/runtime/step.hpp"

#include <optional>
#include <string>
#include <utility>

namespace hearth::link {

/// One pipe of bytes with its channel: a connection of the wire, or a tunnel inside another
/// session. Belongs to the `SessionTable`.
struct LinkSession {
  LinkSession(std::uint64_t its_number, ChannelMachine its_channel, const LinkLimits& limits,
              Instant now)
      : number(its_number),
        channel(std::move(its_channel)),
        inbound(limits),
        opened(now),
        heard(now) {}

  /// Sealed or waiting to be.
  [[nodiscard]] std::size_t backlog() const { return outbox.bytes() + unsent; }

  std::uint64_t number;  ///< Never reused; also names the connection of the wire.
  ChannelMachine channel;
  std::optional<TunnelEnd> via;  ///< Of a tunnelled session.
  std::string source;            ///< Of an accepted connection: the address it came from.
  bool dialled = false;          ///< By us.
  std::optional<NodeId> expected;
  std::optional<PeerInfo> peer;  ///< Once proven.
  Outbox outbox;
  StreamMerge merge;
  Reassembly reassembly;
  InboundTable inbound;
  Instant opened;
  Instant heard;
  Instant called{};  ///< Of an accepted connection: when it reached this machine.
  Instant spoke{};   ///< Of the handshake: when our last message left.
  Instant up_since{};
  std::optional<Instant> used_at;   ///< When it last carried a request that a user may wait for.
  std::optional<Instant> batch_at;  ///< On a slow line: when the next batch may leave.
  bool paused = false;
  bool awaits_keep_alive = false;  ///< It was pinged after a long rest, and has not answered.
  bool is_late = false;            ///< As in `PeerHealth`. Pongs tell the peer.
  bool finds_us_late = false;
  bool beats = false;  ///< Between an unused home and its super-peer.

  /// Bytes that the wire, or the peer at a tunnel's far end, has not yet taken.
  std::size_t unsent = 0;

  // A tunnel's pipe has no back-pressure of its own (the session around it must not wait for one
  // slow peer), so its ends keep a window: a ping carries the number of bytes sent before it, and
  // its pong says that so many have arrived. A peer that is behind keeps its pongs back.
  std::uint64_t sent = 0;
  std::uint64_t marked = 0;  ///< `sent` at the last ping.
  std::optional<std::uint64_t> pong_owed;

  // Another process may have the peer's keys, see `TwinArbiter`.
  std::uint64_t run = 0;  ///< Of the peer's process; 0: it does not tell.
  Instant started{};      ///< Likewise.
  /// Another process has the peer's session: nothing of this one is read until that is over.
  std::optional<PeerProven> waiting;
  Instant waits_since{};
  std::uint64_t heir = 0;              ///< The session that waits for the end of this one.
  std::optional<std::uint64_t> asked;  ///< The ping that only a process that runs answers.
};

}  // namespace hearth::link
