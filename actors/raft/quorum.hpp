#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>

namespace hearth::replication {

/// How many of `voters` are a majority.
[[nodiscard]] constexpr std::size_t majority(std::size_t voters) {
  return voters / 2 + 1;
}

/// Terms that a recovery or a restore skips: more than elections that it cannot know of have used.
inline constexpr std::uint64_t recovery_terms_skipped = 1'000'000;

/// Whether a recovery or a restore lies between the two terms. The lost directories may have held
/// elections that the survivor never saw, so half of the skip counts.
[[nodiscard]] constexpr bool predates_recovery(std::uint64_t term, std::uint64_t later) {
  return later > term && later - term > recovery_terms_skipped / 2;
}

/// The greatest value that a majority has reached, given what each voter has; the smallest there is
/// where there are no voters. Reorders `values`.
template <class Value>
[[nodiscard]] Value reached_by_majority(std::span<Value> values) {
  if (values.empty()) {
    return Value{};
  }
  const auto nth = values.begin() + static_cast<std::ptrdiff_t>(majority(values.size()) - 1);
  std::nth_element(values.begin(), nth, values.end(), std::greater<>());
  return *nth;
}

}  // namespace hearth::replication
