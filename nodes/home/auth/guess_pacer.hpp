#pragma once

#include "messages/base/types.hpp"

#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <string>

namespace hearth::gateway {

/// GuessPacer slows down the sources that present wrong credentials. It delays their attempts
/// instead of refusing them, so a valid credential still works from an address that it shares with
/// a guesser. Call `delay_for` before an attempt and `was_wrong` after one that failed. Pure.
class GuessPacer {
 public:
  static constexpr std::size_t free_guesses = 20;  ///< Of one source in one window.
  static constexpr Millis window = std::chrono::minutes(10);
  static constexpr Millis spacing{50};  ///< Between the attempts after those.
  static constexpr Millis delay_max{5000};
  static constexpr std::size_t sources_max = 4096;  ///< Beyond it, the oldest is forgotten.

  /// Books the source's next turn. Returns nothing if that is more than `delay_max` away.
  [[nodiscard]] std::optional<Millis> delay_for(const std::string& source, Instant now);
  /// Returns whether the source has used up its free guesses.
  bool was_wrong(const std::string& source, Instant now);

  [[nodiscard]] std::size_t size() const { return sources_.size(); }

 private:
  struct Source {
    std::size_t wrong = 0;
    Instant since = {};
    Instant next_turn = {};
  };
  std::map<std::string, Source> sources_;
};

}  // namespace hearth::gateway
