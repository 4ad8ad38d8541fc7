#pragma once

#include "actors/link/channel_machine.hpp"
#include "actors/link/link_limits.hpp"
#include "actors/link/link_output.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace hearth::link {

[[nodiscard]] SessionTag tag_of(const seal::HandshakeHash& hash);

/// SpareTable owns the spare connections of sessions between distant directories. TCP holds up
/// everything behind a lost packet for a round trip, so spares repeat a session's sealed bytes, and
/// the first arrival counts. The link calls `allow` when a session begins, `adopt` after a spare's
/// handshake, and `end` when the session is over. Source: docs/dev/formats/link.md. Pure.
class SpareTable {
 public:
  static constexpr std::size_t spares_max = 3;  ///< Redundant connections per session.
  /// The largest batch of a session's bytes that is also sent on its redundant connections.
  static constexpr std::size_t copy_bytes_max = std::size_t{16} << 10U;

  struct Copy {
    std::uint64_t session = 0;
    std::uint64_t offset = 0;
    Bytes bytes;
  };

  /// `limits` and `outputs` must outlive the table, which appends its effects to `outputs`.
  SpareTable(const LinkLimits& limits, std::vector<LinkOutput>& outputs)
      : limits_(limits), outputs_(outputs) {}

  void allow(std::uint64_t session) { sets_.emplace(session, Set{}); }
  [[nodiscard]] bool allows(std::uint64_t session) const { return sets_.contains(session); }
  void end(std::uint64_t session);

  /// Returns how many redundant connections to dial now: 0 while earlier dials may be pending.
  [[nodiscard]] std::size_t claim_dials(std::uint64_t session, Instant now);
  /// Adds a redundant connection to `session`. At the limit, it replaces the longest silent one.
  void adopt(std::uint64_t session, std::uint64_t connection, ChannelMachine channel, Instant now);

  /// Queues `bytes`, at `offset` in the session's byte stream, for its spare connections to repeat.
  void sent(std::uint64_t session, std::uint64_t offset, BytesView bytes);
  /// Lets the session's next bytes be duplicated on its redundant connections without batching.
  void hurry(std::uint64_t session);

  /// Decodes bytes from a redundant connection into session data. Returns none for any other one.
  [[nodiscard]] std::vector<Copy> received(std::uint64_t connection, BytesView bytes,
                                           const LinkTime& at);
  void written(std::uint64_t connection, std::size_t unsent);
  void closed(std::uint64_t connection) { spares_.erase(connection); }

  /// Sends the due batches of repeated bytes on the spare connections, and closes silent spares.
  void sweep(Instant now);
  [[nodiscard]] Instant wake_at() const;
  [[nodiscard]] std::size_t size() const { return spares_.size(); }

 private:
  struct Spare {
    std::uint64_t session = 0;
    ChannelMachine channel;
    Instant heard;
    std::size_t unsent = 0;
  };
  struct Set {
    std::optional<Copy> gathered;
    Instant copy_at{};
    Instant dial_at{};
  };

  [[nodiscard]] std::vector<std::uint64_t> spares_of(std::uint64_t session) const;
  void send(const Copy& copy);
  void close(std::uint64_t connection);

  const LinkLimits& limits_;
  std::vector<LinkOutput>& outputs_;
  std::map<std::uint64_t, Set> sets_;      ///< Duplication state, keyed by session number.
  std::map<std::uint64_t, Spare> spares_;  ///< Redundant connections, keyed by connection number.
};

}  // namespace hearth::link
