#pragma once
// One secure channel over one pipe of bytes: prelude, Noise handshake, introductions, frames.
// Pure: bytes in, bytes out. It does not matter what carries them.
//
// Handshake messages have fixed lengths and a frame's length is bounded before anything is
// allocated, so nothing at all is parsed before the peer has proven a key. A responder's channel
// counts as proven only after the initiator's introduction: a recorded hello can be replayed, but
// whoever does so cannot go on. The responder introduces itself last, when its owner keeps the
// channel, so that a proven initiator knows that it is welcome.

#include "actors/link/hello_work.hpp"
#include "actors/link/link_self.hpp"
#include "actors/link/prelude.hpp"
#include "actors/link/rejection.hpp"
#include "messages/base/limits.hpp"
#include "messages/link/frame.hpp"
#include "messages/seal/node_list.hpp"
#include "messages/seal/noise.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <variant>

namespace hearth::link {

/// A sealed ping or pong is no longer than this.
inline constexpr std::size_t keep_alive_bytes_max = 64;
/// A server has thousands of idle sessions, so a buffer that has grown beyond this is freed when
/// its session carries only keep-alives.
inline constexpr std::size_t idle_buffer_bytes = 256;

/// The peer has proven both its keys; frames follow.
struct PeerProven {
  NodeId node;
  Role role = Role::none;
  PublicKeys keys;
  seal::HandshakeHash handshake_hash{};
  seal::SecretKey exported;
  WallTime wall;  ///< What the peer's clock said.
  std::uint16_t load = 0;
  std::uint64_t run = 0;        ///< Of its process; 0: it does not tell.
  std::chrono::seconds age{0};  ///< Likewise.
  std::uint64_t features = 0;
  std::optional<SessionTag> spare_of = {};  ///< The channel is no session, but a spare of that one.
};

struct FrameReceived {
  FrameHeader header;
  BytesView body;  ///< Valid until the next call of `feed`.
};

/// The channel is of no more use. Last event of all.
struct ChannelFailed {
  Rejection reason = Rejection::malformed;
};

/// The caller wants only the node list, and no channel. No event follows.
struct ListRequested {};

/// The server has no time for this call. No event follows.
struct CallRefused {
  Millis return_after;
};

using ChannelEvent =
    std::variant<PeerProven, FrameReceived, ChannelFailed, ListRequested, CallRefused>;

class ChannelMachine {
 public:
  /// Longest body of one frame.
  static constexpr std::size_t body_bytes_max = limits::frame_bytes_max - frame_header_bytes;

  /// Initiator. KK if both are nodes of the node list, else IK. `self` must outlive the channel.
  ChannelMachine(const LinkSelf& self, Purpose purpose, Contact peer);

  /// Responder. `self` and `nodes` must outlive the channel; `nodes` may change meanwhile.
  /// With `expected` set, any other peer is refused.
  ChannelMachine(const LinkSelf& self, Purpose purpose, const seal::NodeList& nodes,
                 std::optional<NodeId> expected);

  /// Appends the initiator's first bytes to `out`. Call once, before anything else. With
  /// `spare_of`, the channel is a spare of that session.
  void open(Bytes& out, const std::optional<SessionTag>& spare_of = std::nullopt);

  /// Takes over received bytes, however they are cut. At most one unit and the last `feed` are
  /// kept.
  void feed(BytesView bytes);

  /// Goes on with what was fed, to the next event or until more bytes are needed. Appends what is
  /// to be sent to `out`.
  [[nodiscard]] std::optional<ChannelEvent> next(const LinkTime& at, Bytes& out);

  /// Responder: `next` is to stop before it answers the hello. `take_hello` then returns that work,
  /// once, and `answer_hello` takes it back when it has run. That returns false if the hello was
  /// wrong, and otherwise appends the answer to `out`.
  void defer_hello(bool is_deferred) { defers_hello_ = is_deferred; }
  /// The role that the caller claims, while its hello has not been taken.
  [[nodiscard]] std::optional<Role> waiting_caller() const {
    return hello_ ? std::optional(peer_role_) : std::nullopt;
  }
  [[nodiscard]] std::unique_ptr<HelloWork> take_hello() { return std::move(hello_); }
  [[nodiscard]] bool answer_hello(HelloWork& work, Bytes& out);

  /// Responder, after `PeerProven`: keeps the channel. Call once, before any `send`.
  void welcome(const LinkTime& at, Bytes& out) { introduce(at, out); }

  /// Appends one sealed frame to `out`. Preconditions: `proven()`; `body` is at most
  /// `body_bytes_max`.
  void send(const FrameHeader& header, BytesView body, Bytes& out);

  [[nodiscard]] bool proven() const { return proven_; }

 private:
  enum class Stage : std::uint8_t { prelude, hello, deferred, answer, length, body, failed };

  [[nodiscard]] std::optional<ChannelEvent> on_unit(std::span<std::uint8_t> unit,
                                                    const LinkTime& at, Bytes& out);
  [[nodiscard]] std::optional<ChannelEvent> on_prelude(BytesView unit);
  [[nodiscard]] std::optional<ChannelEvent> on_hello(BytesView unit, Bytes& out);
  [[nodiscard]] std::optional<ChannelEvent> on_answer(BytesView unit, const LinkTime& at,
                                                      Bytes& out);
  [[nodiscard]] std::optional<ChannelEvent> on_length(BytesView unit);
  [[nodiscard]] std::optional<ChannelEvent> on_body(std::span<std::uint8_t> unit);
  [[nodiscard]] std::optional<Rejection> refusal_of(const Prelude& prelude) const;
  [[nodiscard]] ChannelEvent on_introduction(const FrameHeader& header, BytesView body);
  [[nodiscard]] bool is_expected(const PublicKeys& keys, const NodeId& node) const;
  [[nodiscard]] bool start(const Prelude& prelude, bool initiator,
                           std::optional<ExchangeKey> peer_key);
  void finish_handshake();
  void introduce(const LinkTime& at, Bytes& out);
  void expect(Stage stage, std::size_t bytes);
  [[nodiscard]] ChannelEvent fail(Rejection reason);

  const LinkSelf* self_;
  const seal::NodeList* nodes_ = nullptr;  ///< Responder only.
  Purpose purpose_;
  Stage stage_;
  std::size_t need_;  ///< Bytes of the next unit.
  bool proven_ = false;
  bool defers_hello_ = false;
  std::unique_ptr<HelloWork> hello_;
  std::optional<Contact> contact_;  ///< Initiator: whom we called; responder of KK: who called.
  std::optional<NodeId> expected_;
  std::optional<SessionTag> spare_of_;
  Role peer_role_ = Role::none;  ///< As the prelude said.
  std::optional<seal::NoiseHandshake> handshake_;
  seal::NoiseSession session_;
  Bytes inbox_;
  std::size_t used_ = 0;  ///< Bytes of `inbox_` that are done with.
};

}  // namespace hearth::link
