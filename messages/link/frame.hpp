#pragma once
// What two links say to each other inside their secure channel. Source: docs/dev/formats/link.md.
//
// A frame is one plaintext of the channel: 24 bytes of header, little-endian, then the body.
//   kind 1 | flags 1 | class 1 | reserved 1 | error 2 | reserved 2 | budget_ms 4 | reserved 4 |
//   correlation 8
// An envelope longer than a frame travels in parts, all but the last with `flag_more`.

#include "messages/base/error.hpp"
#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/envelope/envelope.hpp"

#include <chrono>
#include <cstdint>

namespace hearth::limits {

inline constexpr auto handshake_deadline = std::chrono::seconds(3);

}  // namespace hearth::limits

namespace hearth::link {

enum class FrameKind : std::uint8_t {
  beat = 0,     ///< An empty plaintext, which has no header. The keep-alive of an unused home.
  request = 1,  ///< Body: envelope. Answered with the same correlation.
  answer = 2,   ///< Body: envelope.
  failure = 3,  ///< No body; `error` says why.
  tell = 4,     ///< Body: envelope; no answer.
  ping = 5,
  pong = 6,
  introduction = 7,   ///< Body: `Introduction`. First frame of both sides.
  tunnel = 8,         ///< Body: bytes of the tunnel named by `correlation`.
  tunnel_closed = 9,  ///< No body. The tunnel named by `correlation` is over.
  duplicate = 10,     ///< Another process with the receiver's keys was here first. Body: where it
                      ///< is, or nothing. The session ends.
  list_version = 11,  ///< Body: the version of the sender's node list.
  node_list = 12,     ///< Body: a signed node list.
  time_request = 13,  ///< No body. Answered with the same correlation.
  time = 14,          ///< Body: the sender's wall clock, in milliseconds since 1970.
  copy = 15,          ///< On a spare connection. Body: its session's bytes from `correlation` on.
  wake = 16,          ///< To a super-peer, body: a home's id. It passes it on without a body.
  detour = 17,        ///< Opens the tunnel `correlation`. To a super-peer, body: a directory's id.
};

/// Consensus is never refused; commands have credit; bulk has at most half of it.
enum class TrafficClass : std::uint8_t { consensus = 0, command = 1, bulk = 2 };

struct FrameHeader {
  FrameKind kind = FrameKind::ping;
  std::uint8_t flags = 0;
  TrafficClass traffic = TrafficClass::command;
  ErrorCode error = ErrorCode::none;
  std::uint32_t budget_ms = 0;  ///< Time left, never a time of day: clocks differ.
  std::uint64_t correlation = 0;

  friend bool operator==(const FrameHeader&, const FrameHeader&) = default;
};

inline constexpr std::size_t frame_header_bytes = 24;
inline constexpr std::uint8_t flag_more = 1;

void write_header(const FrameHeader& header, std::uint8_t* at);

/// Errors: `message_malformed` for a short buffer, an unknown kind, class or flag, or reserved
/// bytes that are not zero.
[[nodiscard]] Result<FrameHeader> read_header(BytesView frame);

/// Who is at the other end of a channel whose X25519 key is proven: binds the Ed25519 identity
/// to that key and tells the time. Fixed layout: version 2 | role 1 | load 2 | reserved 3 | signing
/// key 32 | signature 64 | unix ms 8 | run 8 | age 4.
struct Introduction {
  std::uint16_t version = 0;
  Role role = Role::none;
  SigningKey signing;
  Signature binding;  ///< By `signing`, over role and X25519 key: see seal/identity.hpp.
  std::int64_t wall_ms = 0;
  std::uint16_t load = 0;  ///< Of a super-peer: see `load_full`. Of others 0.
  /// Drawn when the process started: tells it from another one with the same keys. 0: it does not
  /// tell, as several processes may have a client's.
  std::uint64_t run = 0;
  std::uint32_t age_s = 0;  ///< Since then, in seconds.

  friend bool operator==(const Introduction&, const Introduction&) = default;
};

inline constexpr std::size_t introduction_bytes = 124;

/// A super-peer tells how much it has of what it takes, in parts of this.
inline constexpr std::uint16_t load_full = 10'000;
/// From here on it sends homes elsewhere, and those that have another place do not come.
inline constexpr std::uint16_t load_crowded = 9000;

[[nodiscard]] Bytes encode_introduction(const Introduction& introduction);
/// Errors: `message_malformed`, `version_unsupported`.
[[nodiscard]] Result<Introduction> decode_introduction(BytesView bytes);

}  // namespace hearth::link
