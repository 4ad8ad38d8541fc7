#pragma once
// Which homes are attached to a super-peer, as it tells every directory.

#include "messages/base/ids.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/types.hpp"
#include "messages/envelope/message_kind.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace hearth::limits {

/// Of one report, arrivals and departures together; a super-peer with more tells them in parts.
inline constexpr std::size_t presence_homes_max = 1200;
// A report fits into a frame: at most 48 bytes for each id, and a header.
static_assert(presence_homes_max * 48 + (2U << 10U) <= frame_bytes_max);

}  // namespace hearth::limits

namespace hearth::directory {

/// By which two sets of homes are compared. Ids are hashes, so that sums tell sets apart.
struct PresenceDigest {
  std::uint64_t count = 0;
  std::uint64_t sum = 0;  ///< Of the first eight bytes of the ids, little-endian, modulo 2^64.
  std::uint64_t named_sum = 0;  ///< Likewise, of the homes whose short address is on.

  void add(const NodeId& home, bool takes_name = false);
  void remove(const NodeId& home, bool takes_name = false);
  friend bool operator==(const PresenceDigest&, const PresenceDigest&) = default;
};

/// By a super-peer, about the homes attached to it; also renews its lease (13 s). Refused:
/// `sequence_moved`, where the directory then does not have the homes of `all`: it has to be told
/// all of them.
///
/// `complete` says that `arrivals` begin to tell all. While a part is full (`presence_homes_max`
/// arrivals), the next report goes on. Behind the first that is not, those of this super-peer that
/// no part has named are gone, and not before: a home that stays is never away in between.
struct ReportPresence {
  static constexpr MessageKind kind{112};
  std::uint64_t epoch = 0;  ///< Of the super-peer's process; a lower one is stale and refused.
  bool complete = false;
  std::vector<NodeId> arrivals;
  std::vector<NodeId> departures;
  std::optional<PresenceDigest> all = {};  ///< With this report; empty while more is to be told.
  /// For each of `arrivals`, or empty if it is false for all. A change makes a home arrive again.
  std::vector<bool> takes_name = {};
  /// For each of `arrivals`, or empty if none has told it. See `link::release_shift`.
  std::vector<std::uint32_t> releases = {};
  friend bool operator==(const ReportPresence&, const ReportPresence&) = default;
};

}  // namespace hearth::directory
