#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"

#include <map>
#include <mutex>
#include <optional>

namespace hearth::media {

/// SlowFilms remembers the films whose picture the home has converted more slowly than they play.
/// The first such measurement makes a film's conversion economical, and the next one marks it as
/// too slow. Speeds are in percent of the speed of playing. Any thread.
class SlowFilms {
 public:
  /// It outlasts an evening's film. The computer may have been busy with something else.
  static constexpr Millis memory = std::chrono::hours(6);
  /// Economy saves about a third of the CPU, so below this speed the first measurement decides.
  static constexpr std::uint32_t hopeless_speed = 50;

  void record(const ItemId& film, bool was_economical, std::uint32_t speed, Instant now);

  [[nodiscard]] bool needs_economy(const ItemId& film, Instant now) const;
  /// The speed of a film that is too slow, or with the id zero, of the slowest one.
  [[nodiscard]] std::optional<std::uint32_t> speed_if_too_slow(const ItemId& film,
                                                               Instant now) const;

 private:
  struct Entry {
    Instant forgotten_at;
    std::optional<std::uint32_t> speed;
  };

  mutable std::mutex mutex_;
  std::map<ItemId, Entry> films_;
};

}  // namespace hearth::media
