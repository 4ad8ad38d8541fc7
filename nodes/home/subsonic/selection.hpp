#pragma once
// The home does not filter by year. In a list that is sorted by date, the items of a range of years
// are consecutive, so bisection finds them without reading the whole list.

#include "nodes/home/subsonic/list_reader.hpp"

#include <cstdint>
#include <limits>
#include <vector>

namespace hearth::subsonic {

struct YearRange {
  std::uint32_t first = 0;
  std::uint32_t last = std::numeric_limits<std::uint32_t>::max();
  friend bool operator==(const YearRange&, const YearRange&) = default;
};

/// Finds the items of `years`. The list must be sorted by date, unless `years` is the default.
Task<Spans> find_years(const Call& call, const Listing& listing, YearRange years);

/// Reads `count` different items of `spans` at random, or all of them if there are fewer.
Task<std::vector<home::Item>> read_random(const Call& call, const Listing& listing,
                                          const Spans& spans, std::uint32_t count,
                                          bool with_audiobooks);

}  // namespace hearth::subsonic
