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
struct Processor {
  ServiceTimes service;
  Instant busy_until;
  std::chrono::nanoseconds other_work{};  ///< So far, without that of calls.
  /// All work counts so many times, because it stands for that of so many households.
  std::uint32_t scale = 1;
  /// The part of the work in progress that others do not wait for. A scaled handshake stands for
  /// many short ones, and a real server does its other work between them.
  std::chrono::nanoseconds overtaken{};

  [[nodiscard]] std::chrono::nanoseconds time_for(std::chrono::nanoseconds work) const {
    return std::chrono::duration_cast<std::chrono::nanoseconds>(service.factor * scale * work);
  }
  /// What to charge for work that does not grow with the number of households.
  [[nodiscard]] std::chrono::nanoseconds unscaled(std::chrono::nanoseconds work) const {
    return work / scale;
  }
  [[nodiscard]] std::chrono::nanoseconds busy_for(Instant now) const {
    return std::max<Instant>(busy_until - overtaken, now) - now;
  }

  void charge_call(std::chrono::nanoseconds work, Instant now) {
    busy_until =
        end_of_work(std::max(busy_until, now), time_for(work), service.factor, service.slow_until);
  }
  void charge(std::chrono::nanoseconds work, Instant now) {
    other_work += time_for(work);
    charge_call(work, now);
  }
  void charge_chunk(std::size_t bytes, Instant now) {
    const auto cost = service.nanoseconds_per_byte * static_cast<double>(bytes);
    charge(service.chunk + std::chrono::nanoseconds(static_cast<std::int64_t>(cost)), now);
  }
};

}  // namespace hearth::sim
