#pragma once

#include "actors/link/parking_wish.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <random>
#include <string>
#include <vector>

namespace hearth::link {

/// A map key for a destination of data connections: its endpoints and its key's name, not the key.
using PlaceId = std::string;
[[nodiscard]] PlaceId id_of(const DataPlace& place);

/// ParkingPolicy decides how many idle data connections stay open to each destination (place).
///
/// A peer is in use while a stream with it is open, and for `use_lasts` after its last request or
/// stream. Nothing is parked for other peers. A place that several peers share gets the highest of
/// their numbers, not the sum.
class ParkingPolicy {
 public:
  static constexpr std::size_t at_primary = 2;
  static constexpr std::size_t under_load = 4;
  static constexpr std::size_t at_standby = 1;
  static constexpr Millis use_lasts{90'000};
  /// Two streams that begin within this time at a peer's main destination raise the number of idle
  /// connections there for as long. It is also how long after a stream a client keeps an idle
  /// connection to its fallback super-peer, ready for a seek.
  static constexpr Millis load_window{10'000};
  static constexpr Millis life_least = std::chrono::minutes{13};
  static constexpr Millis life_most = std::chrono::minutes{17};
  /// The backoff before a failed place is dialled again doubles from `pause_first` to `pause_most`.
  static constexpr Millis pause_first{250};
  static constexpr Millis pause_most{30'000};

  struct Target {
    DataPlace place;
    std::size_t count = 0;
    bool may_dial = true;  ///< False during the pause after a failure.
  };

  /// `role` decides when an idle connection is kept to a peer's second-choice servers: by a home
  /// whenever the peer was used recently, by a client only during and just after streams.
  ParkingPolicy(Role role, std::uint64_t seed) : role_(role), random_(seed) {}

  void want(ParkingWish wish, Instant now);
  /// Each `stream_began` is followed by one `stream_ended` with the same peer.
  void stream_began(const NodeId& peer, const PlaceId& place, Instant now);
  void stream_ended(const NodeId& peer, Instant now);
  /// Pauses dials to `place`, after a connection there failed to open or was closed soon after.
  void failed(const PlaceId& place, Instant now);
  /// Resets the redial backoff of a destination whose idle connection was used or stayed open.
  void worked(const PlaceId& place);

  [[nodiscard]] std::map<PlaceId, Target> targets(Instant now) const;
  /// When the result of `targets` may next change merely because time passes.
  [[nodiscard]] std::optional<Instant> next_change(Instant now) const;
  /// Returns a random lifetime for a new idle connection, after which it is closed and replaced.
  [[nodiscard]] Millis draw_life();

 private:
  struct Peer {
    std::map<ParkingWish::Path, std::vector<PlaceId>> places;
    std::size_t streams = 0;
    Instant used_until{};
    Instant streamed_until{};
    PlaceId last_place;  ///< The last stream's destination, also treated as a preferred one.
  };
  struct Place {
    DataPlace place;
    Instant recent_until{};
    Instant loaded_until{};
    Instant paused_until{};
    unsigned failures = 0;
  };

  [[nodiscard]] std::size_t count_for(const Peer& peer, const PlaceId& id, bool is_first,
                                      Instant now) const;
  void forget_unused();

  Role role_;
  std::minstd_rand random_;
  std::map<NodeId, Peer> peers_;     ///< Dropped once they have no destination and no open stream.
  std::map<PlaceId, Place> places_;  ///< Destinations for which some peer wants idle connections.
};

}  // namespace hearth::link
