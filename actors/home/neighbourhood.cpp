#include "actors/home/neighbourhood.hpp"

#include <range/v3/algorithm/any_of.hpp>
#include <range/v3/algorithm/copy_if.hpp>
#include <range/v3/algorithm/find_if.hpp>

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace hearth::home {
namespace {

constexpr Millis nearest_step{10};
constexpr int steps_of_the_first = 2;
constexpr int distance_unknown = 100;
/// One is less loaded than another by this much at least, or homes would move for nothing: an
/// eighth, and half a percent of what it takes.
constexpr unsigned eighths = 8;
constexpr unsigned load_least = 50;
/// Of each region: the first in the home's order, and its rival.
constexpr std::size_t choices = 2;

int steps_to(Millis round_trip) {
  int steps = 0;
  for (auto end = nearest_step; round_trip >= end; end *= 2) {
    ++steps;
  }
  return steps;
}

bool is_clearly_less(unsigned load, unsigned than) {
  return (load + load_least) * (eighths + 1) < than * eighths;
}

}  // namespace

void Neighbourhood::replace(std::vector<PlacedNode> places) {
  places_ = std::move(places);
  std::erase_if(load_by_node_, [this](const auto& each) { return !has(each.first); });
}

void Neighbourhood::met(const NodeId& id, Millis round_trip, std::uint16_t load) {
  const auto place = ranges::find_if(places_, [&](const auto& each) { return each.id == id; });
  if (place != places_.end()) {
    load_by_node_[id] = load;
    auto& nearest = round_trip_by_region_.try_emplace(place->region, round_trip).first->second;
    nearest = std::min(nearest, round_trip);
  }
}

bool Neighbourhood::has(const NodeId& id) const {
  return ranges::any_of(places_, [&](const auto& each) { return each.id == id; });
}

bool Neighbourhood::share_a_region(const NodeId& one, const NodeId& other) const {
  return std::ranges::find(places_, one, &PlacedNode::id)->region ==
         std::ranges::find(places_, other, &PlacedNode::id)->region;
}

int Neighbourhood::distance(const std::string& region) const {
  const bool is_first = region == places_.front().region;
  const auto known = round_trip_by_region_.find(region);
  if (known == round_trip_by_region_.end()) {
    return is_first ? 0 : distance_unknown;
  }
  const auto steps = steps_to(known->second);
  return is_first ? std::max(steps - steps_of_the_first, 0) : steps;
}

/// The first in the home's order is, as long as not both are known.
bool Neighbourhood::is_better(const NodeId& rival, const NodeId& first,
                              const Predicate& is_own) const {
  const auto load = load_by_node_.find(rival);
  const auto first_load = load_by_node_.find(first);
  if (load == load_by_node_.end() || first_load == load_by_node_.end()) {
    return false;
  }
  return is_own(rival) && !is_own(first) ? !is_clearly_less(first_load->second, load->second)
                                         : is_clearly_less(load->second, first_load->second);
}

std::vector<PlacedNode> Neighbourhood::ranked(const Predicate& is_open,
                                              const Predicate& is_own) const {
  std::vector<PlacedNode> left;
  ranges::copy_if(places_, std::back_inserter(left), is_open, &PlacedNode::id);
  std::stable_sort(left.begin(), left.end(), [this](const auto& a, const auto& b) {
    return distance(a.region) < distance(b.region);
  });
  std::vector<PlacedNode> ranked;
  std::set<std::string> taken;
  while (!left.empty()) {
    auto next = ranges::find_if(
        left, [&](const auto& region) { return !taken.contains(region); }, &PlacedNode::region);
    next = next == left.end() ? left.begin() : next;
    const auto rival = std::find_if(std::next(next), left.end(),
                                    [&](const auto& each) { return each.region == next->region; });
    next = rival != left.end() && is_better(rival->id, next->id, is_own) ? rival : next;
    taken.insert(next->region);
    ranked.push_back(std::move(*next));
    left.erase(next);
  }
  return ranked;
}

std::vector<NodeId> Neighbourhood::order(const Predicate& is_open, const Predicate& is_own) const {
  std::vector<NodeId> ids;
  for (const auto& place : ranked(is_open, is_own)) {
    ids.push_back(place.id);
  }
  return ids;
}

std::vector<NodeId> Neighbourhood::unmet(const Predicate& is_open) const {
  std::set<std::string> near;
  for (const auto& place : ranked(is_open, [](const auto&) { return false; })) {
    if (near.size() < choices) {
      near.insert(place.region);
    }
  }
  std::vector<NodeId> unmet;
  std::map<std::string, std::size_t> seen;
  for (const auto& [id, region] : places_) {
    if (!is_open(id)) {
      continue;
    }
    const auto before = seen[region]++;
    const bool says_how_far = before == 0 && !round_trip_by_region_.contains(region);
    const bool is_a_choice = before < choices && near.contains(region);
    if ((says_how_far || is_a_choice) && !load_by_node_.contains(id)) {
      unmet.push_back(id);
    }
  }
  return unmet;
}

}  // namespace hearth::home
