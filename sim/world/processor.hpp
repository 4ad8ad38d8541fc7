#pragma once

#include "messages/base/types.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>

namespace hearth::sim {

/// What one processor needs for what arrives.
struct ServiceTimes {
  std::chrono::nanoseconds chunk{};       ///< Each piece of a connection's bytes.
  std::chrono::nanoseconds accept{};      ///< Each call, also one that is refused or has gone.
  std::chrono::nanoseconds connection{};  ///< On top, for a call that is answered.
  double nanoseconds_per_byte = 0;
  double factor = 1;  ///< Of a machine that is slow.
  Instant slow_until = Instant::max();
};

/// When work ends that would take `slowed` if it stayed `factor` times slower than usual. What is
/// left of it at `slow_until` goes at the usual speed.
[[nodiscard]] inline Instant end_of_work(Instant begin, std::chrono::nanoseconds slowed,
                                         double factor, Instant slow_until) {
  const auto end = begin + slowed;
  const auto freed = std::clamp(slow_until, begin, end);
  return freed + std::chrono::duration_cast<std::chrono::nanoseconds>((end - freed) / factor);
}

/// Processor adds up the work of one host. An answer leaves when all earlier work is done.
///
/// In a scaled drill, one piece of the households' work stands for many short ones, which reach a
/// real server spread over time and make nobody wait. So a backlog of a few scaled pieces delays
/// nothing. Only work that keeps coming faster than it is done does.
struct Processor {
  ServiceTimes service;
  Instant busy_until;
  std::chrono::nanoseconds other_work{};  ///< So far, without that of calls.
  /// Work counts so many times, because it stands for that of so many households.
  std::uint32_t scale = 1;
  /// The part of the work in progress that others do not wait for. A scaled handshake stands for
  /// many short ones, and a real server does its other work between them.
  std::chrono::nanoseconds overtaken{};

  [[nodiscard]] std::chrono::nanoseconds time_for(std::chrono::nanoseconds work) const {
    return std::chrono::duration_cast<std::chrono::nanoseconds>(service.factor * scale * work);
  }
  /// What to charge for `work`, which grows with the number of households or does not.
  [[nodiscard]] std::chrono::nanoseconds cost_for(bool is_for_households,
                                                  std::chrono::nanoseconds work) const {
    return is_for_households ? work : work / scale;
  }
  /// The backlog that the scale alone causes now and then: that of so many scaled handshakes.
  [[nodiscard]] std::chrono::nanoseconds slack(int handshakes) const {
    return time_for(handshakes * (service.connection - service.connection / scale));
  }
  [[nodiscard]] std::chrono::nanoseconds busy_for(Instant now) const {
    return std::max<Instant>(busy_until - overtaken - slack(4), now) - now;
  }
  /// Until the last handshake is done. It has less slack, so that an overloaded server turns
  /// callers away before its other work suffers, as a real one does.
  [[nodiscard]] std::chrono::nanoseconds handshakes_end_after(Instant now) const {
    return std::max<Instant>(busy_until - slack(2), now) - now;
  }

  void charge_call(std::chrono::nanoseconds work, Instant now) {
    busy_until =
        end_of_work(std::max(busy_until, now), time_for(work), service.factor, service.slow_until);
  }
  void charge(std::chrono::nanoseconds work, Instant now) {
    other_work += time_for(work);
    charge_call(work, now);
  }
  [[nodiscard]] std::chrono::nanoseconds chunk_work(std::size_t bytes) const {
    const auto cost = service.nanoseconds_per_byte * static_cast<double>(bytes);
    return service.chunk + std::chrono::nanoseconds(static_cast<std::int64_t>(cost));
  }
};

}  // namespace hearth::sim
