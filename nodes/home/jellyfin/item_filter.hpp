#pragma once
// The filters of Jellyfin's lists that a `Selection` lacks. They test an item as the app is told
// it, so nothing has a studio or a tag. One that cannot be decided is refused, and none is ignored.

#include "nodes/home/jellyfin/call.hpp"

#include <functional>
#include <vector>

namespace hearth::jellyfin {

struct ItemFilter {
  std::vector<std::function<bool(const home::Item&)>> tests = {};
  bool excludes_all = false;

  [[nodiscard]] bool passes(const home::Item& item) const;
};

/// Reads the request's filters, and asks the library for what they need to know about series.
Task<ItemFilter> read_item_filter(Call& call);

}  // namespace hearth::jellyfin
