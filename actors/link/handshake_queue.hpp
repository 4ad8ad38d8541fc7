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
/// Only a few hellos are worked on at a time, so the server begins handshakes as fast as it ends
/// them, and has time for those who are connected. Servers go first, then clients, then homes. A
/// client or home that would wait too long costs no cryptography. It is told when to return, by the
/// measured pace and the number of those who were told before it.
///
/// After `add` and `on_answered`, and now and then, call `next` until it returns nothing. Pure.
class HandshakeQueue {
 public:
  /// A caller gives up after 5 s, and needs the rest for its introduction.
  static constexpr Millis gone_after{3000};

  struct Caller {
    std::uint64_t connection = 0;
    Role role = Role::home;
    std::string source = {};
    Instant since{};  ///< When its call reached this machine.
  };
  struct Turn {
    std::uint64_t connection = 0;
    std::optional<Millis> return_after = {};  ///< It is refused.
  };

  /// `limits` outlive the queue.
  explicit HandshakeQueue(const LinkLimits& limits) : limits_(&limits) {}

  /// Whether callers need only one of two servers at first, so that even more miss their time.
  void set_rivalled(bool is_rivalled) { is_rivalled_ = is_rivalled; }
  /// Returns when the caller is to return, or nothing if it waits.
  [[nodiscard]] std::optional<Millis> add(Caller caller, Instant now);
  [[nodiscard]] std::optional<Turn> next(Instant now);
  /// Call for a turn whose caller is still there.
  void on_begun(Instant now);
  void on_answered(Instant now);

  /// It has sent many callers away, or some for long, and shows that until then.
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
  /// The mean time between two answers while callers wait.
  Instant::duration interval_ = std::chrono::microseconds(500);
  std::int64_t samples_ = 4;
  Instant answered_at_{};
  std::size_t refusals_ = 0;  ///< Since the last pause between two.
  Instant refused_at_{};
  Instant overloaded_until_{};
};

}  // namespace hearth::link
