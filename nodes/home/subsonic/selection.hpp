#pragma once
// The home does not filter by year. In a list that is sorted by date, the items of a range of years
// are consecutive, so bisection finds them without reading the whole list.

#include "nodes/home/subsonic/list_reader.hpp"

#include <cstdint>
#include <functional>
#include <limits>
#include <vector>

namespace hearth::subsonic {

struct YearRange {
  std::uint32_t first = 0;
  std::uint32_t last = std::numeric_limits<std::uint32_t>::max();
  friend bool operator==(const YearRange&, const YearRange&) = default;
};

/// Finds the items of `years`. The list must be sorted by date, unless `years` is the default.
void find_years(const CallPtr& call, Listing listing, YearRange years,
                std::function<void(const Spans&)> done);

struct Draw {
  std::uint32_t count = 0;
  bool with_audiobooks = false;
  std::function<void(const std::vector<home::Item>&)> done;
};

/// Reads `draw.count` different items of `spans` at random, or all of them if there are fewer.
void read_random(const CallPtr& call, const Listing& listing, const Spans& spans, Draw draw);

}  // namespace hearth::subsonic
