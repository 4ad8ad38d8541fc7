#pragma once

#include "actors/edge/edge_machine.hpp"
#include "nodes/cluster/site/apt_index.hpp"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::site {

using Regions = std::map<std::string, edge::RegionStatus>;

/// "up", "degraded" (it serves, but a server is missing), "maintenance" or "down".
[[nodiscard]] std::string_view state_of(const edge::RegionStatus& region);

/// The whole site is this one page. `origin` is SCHEME://HOST[:PORT]. Nothing is escaped: region
/// names, package fields and `origin` have all been checked to be safe in HTML. `browser`
/// is what the visitor's browser says of its system, in lower case, and is not shown.
[[nodiscard]] std::string site_page(std::string_view origin, const Regions& regions,
                                    const std::vector<Package>& packages, std::string_view browser);

/// The page's one script, which turns an invitation into a link for `hearth start`.
[[nodiscard]] std::string_view join_script();

[[nodiscard]] std::string status_json(const Regions& regions);

}  // namespace hearth::site
