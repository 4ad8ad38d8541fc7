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
  std::chrono::nanoseconds connection{};  ///< A new one, with its handshake.
  double nanoseconds_per_byte = 0;
  double factor = 1;  ///< Of a machine that is slow.
};

/// Processor adds up the work of one host. An answer leaves when all earlier work is done.
struct Processor {
  ServiceTimes service;
  Instant busy_until;

  void charge(std::chrono::nanoseconds work, Instant now) {
    const auto cost = service.factor * static_cast<double>(work.count());
    busy_until =
        std::max(busy_until, now) + std::chrono::nanoseconds(static_cast<std::int64_t>(cost));
  }
  void charge_connection(Instant now) { charge(service.connection, now); }
  void charge_chunk(std::size_t bytes, Instant now) {
    const auto cost = service.nanoseconds_per_byte * static_cast<double>(bytes);
    charge(service.chunk + std::chrono::nanoseconds(static_cast<std::int64_t>(cost)), now);
  }
};

}  // namespace hearth::sim
