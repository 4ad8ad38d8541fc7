#pragma once
// One run in plain sentences. They say only what the run's records tell.

#include "sim/drill/outcome.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::drill {

/// A finding is a paragraph that begins with this.
inline constexpr std::string_view story_bullet = "- ";

/// Paragraphs on the verdict, what struck, who suffered, what the operator saw, and what ended it.
[[nodiscard]] std::vector<std::string> story_of(const Drill& drill, const RunOutcome& run);

/// Reaction is one thing that the cluster did by itself.
struct Reaction {
  enum class Kind : std::uint8_t { leader, move, dns };

  Kind kind = Kind::leader;
  Millis at{0};
  std::string text;
  std::string server;
};

/// In the order of time.
[[nodiscard]] std::vector<Reaction> reactions_of(const RunOutcome& run);

}  // namespace hearth::drill
