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

#include <cstdint>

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

// Bits in the correlation of an introduction. Each names frames that the sender understands.
inline constexpr std::uint64_t feature_node_lists = 1;  ///< `list_version` and `node_list`.
inline constexpr std::uint64_t feature_time = 2;        ///< `time_request` and `time`.
inline constexpr std::uint64_t feature_views = 4;       ///< See `home::needs_views`.
inline constexpr std::uint64_t feature_edge = 8;        ///< The messages of `messages/edge`.
inline constexpr std::uint64_t feature_access = 16;     ///< `home::AccessQuestion`.
inline constexpr std::uint64_t feature_fleet = 32;      ///< `fleet::ChangeFleet`.
inline constexpr std::uint64_t feature_service = 64;    ///< Avatars and suspended accounts.
inline constexpr std::uint64_t feature_parking = 128;   ///< Data connections may wait.
inline constexpr std::uint64_t feature_direct = 256;    ///< Direct paths to a home.
inline constexpr std::uint64_t feature_spares = 512;    ///< Spare connections of directories.
inline constexpr std::uint64_t feature_small = 1024;    ///< Small objects on the session.
inline constexpr std::uint64_t feature_persons = 2048;  ///< Persons, and personal data as a whole.
inline constexpr std::uint64_t feature_lan = 4096;      ///< Sessions in the home's own network.
inline constexpr std::uint64_t feature_films = 8192;    ///< See `home::needs_films`.
inline constexpr std::uint64_t feature_idle = 16'384;   ///< `beat`, `wake` and `detour`.
inline constexpr std::uint64_t feature_erase = 32'768;  ///< `home::ErasePerson`.
inline constexpr std::uint64_t feature_playlists = 65'536;  ///< See `home::feature_needed`.
/// A client plays `Item::parts` and `Item::versions`. They came with the same version.
inline constexpr std::uint64_t feature_cards = feature_playlists;
/// A home takes `relay::LeaveRelay` for one browser's connection.
inline constexpr std::uint64_t feature_wind_down = 16'777'216;
/// Super-peers report short addresses with their presence.
inline constexpr std::uint64_t feature_names = 1'048'576;
inline constexpr std::uint64_t feature_agreement = 2'097'152;  ///< `directory::CompareService`.
/// `home::HideSeries`, `UnhideSeries`, `RestoreProgress` and `ConfirmLink`.
inline constexpr std::uint64_t feature_heirs = 33'554'432;
/// `edge::ListTroubles`, and the reports in `edge::IntroduceEdge`.
inline constexpr std::uint64_t feature_troubles = 67'108'864;
inline constexpr std::uint64_t feature_history = 536'870'912;   ///< `home::UndoChange`.
inline constexpr std::uint64_t feature_roster = 1'073'741'824;  ///< `fleet::ReportServer`.
/// From this bit upward, a home names its release: patch, minor and major, in a byte each.
inline constexpr unsigned release_shift = 39;
/// This bit names no frames. The server is sending callers away.
inline constexpr std::uint64_t sign_of_overload = std::uint64_t{1} << 63U;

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
