#include "actors/replication/founding_members.hpp"

#include <algorithm>
#include <string>

namespace hearth::replication {

namespace {

/// The places of its directories among the members.
struct FoundingRegion {
  std::string name;
  std::vector<std::size_t> places;
};

std::string region_of(const NodeId& node, const std::vector<ListedDirectory>& listed) {
  const auto found = std::find_if(listed.begin(), listed.end(), [&node](const auto& directory) {
    return directory.node == node;
  });
  return found == listed.end() ? std::string() : found->region;
}

/// In the order of their first members.
std::vector<FoundingRegion> regions_of(const Configuration& members,
                                       const std::vector<ListedDirectory>& listed) {
  std::vector<FoundingRegion> regions;
  for (std::size_t place = 0; place < members.members.size(); ++place) {
    const auto name = region_of(members.members[place].node, listed);
    auto found = std::find_if(regions.begin(), regions.end(),
                              [&name](const auto& region) { return region.name == name; });
    if (found == regions.end()) {
      found = regions.insert(regions.end(), {name, {}});
    }
    found->places.push_back(place);
  }
  return regions;
}

}  // namespace

Configuration founding_members(std::uint32_t group, const std::vector<NodeId>& founders,
                               const std::vector<ListedDirectory>& listed) {
  Configuration first;
  const auto count = std::min(founders.size(), Configuration::members_max);
  for (std::size_t place = 0; place < count; ++place) {
    first.members.push_back({founders[place], place < founding_voters_max, 0});
  }
  const auto regions = regions_of(first, listed);
  auto priority = static_cast<std::uint8_t>(count);
  for (std::size_t i = 0; i < regions.size(); ++i) {
    const auto& places = regions[(group + i) % regions.size()].places;
    for (std::size_t k = 0; k < places.size(); ++k) {
      const auto place = places[(group / regions.size() + k) % places.size()];
      first.members[place].priority = priority--;
    }
  }
  return first;
}

}  // namespace hearth::replication
