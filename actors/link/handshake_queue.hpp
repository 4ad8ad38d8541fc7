#pragma once

#include "actors/link/link_limits.hpp"
#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>

namespace hearth::link {

/// HandshakeQueue is a server's admission control. It decides whose hello is answered next, and
/// does the load shedding: a refused caller is told to retry after some time.
///
/// Only a few hellos are processed at a time, so the server begins handshakes as fast as it ends
/// them, and has time for connected peers. Servers go first, then clients, then homes. A client or
/// home that would wait too long is refused before any cryptography. Its retry delay follows from
/// the measured pace and the number of callers refused before it.
///
/// After `add` and `on_answered`, and now and then, call `next` until it returns nothing. Pure.
class HandshakeQueue {
 public:
  /// A caller queued this long is refused even by an idle server: it would time out (5 s) anyway.
  static constexpr Millis gone_after{3000};

  struct Caller {
    std::uint64_t connection = 0;
    Role role = Role::home;
    std::string source = {};
    Instant since{};  ///< When the connection reached this host.
  };
  struct Turn {
    std::uint64_t connection = 0;
    std::optional<Millis> return_after = {};  ///< The retry delay, if the caller is refused.
  };

  explicit HandshakeQueue(const LinkLimits& limits) : limits_(&limits) {}  ///< Borrows `limits`.

  /// Set it if callers can use another server. Refused callers' retries are then spaced closer.
  void set_rivalled(bool is_rivalled) { is_rivalled_ = is_rivalled; }
  /// Queues `caller` and returns nothing, or refuses it and returns its retry delay.
  [[nodiscard]] std::optional<Millis> add(Caller caller, Instant now);
  [[nodiscard]] std::optional<Turn> next(Instant now);
  /// Counts a handshake as running until `on_answered`. Skip it for a refused or departed caller.
  void on_begun(Instant now);
  void on_answered(Instant now);

  /// Until when the server reports overload, after many refusals or a long retry delay.
  [[nodiscard]] Instant overloaded_until() const { return overloaded_until_; }

 private:
  struct Line {
    std::deque<Caller> callers;
    Instant booked_until{};
  };

  [[nodiscard]] Millis book(Line& line, Instant now);

  const LinkLimits* limits_;
  std::array<Line, 3> lines_;
  bool is_rivalled_ = false;
  std::size_t working_ = 0;
  /// The mean time per finished handshake under load, from which waits and retry delays follow.
  Instant::duration interval_ = std::chrono::microseconds(500);
  std::int64_t samples_ = 4;
  Instant answered_at_{};
  /// The length of the current run of refusals. A gap longer than `long_return` starts a new run.
  std::size_t refusals_ = 0;
  Instant refused_at_{};
  Instant overloaded_until_{};
};

}  // namespace hearth::link
