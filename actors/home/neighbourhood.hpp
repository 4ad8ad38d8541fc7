#pragma once

#include "actors/runtime/placement.hpp"
#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace hearth::home {

/// The super-peers as one home knows them, and where it would rather be: in the nearest region, at
/// the less loaded of two. Which two, an order of the home's own says, by which homes spread. The
/// next one is of another region: a standby must not fall with the first.
///
/// A region is as near as its fastest answer ever was, in steps that double: delays come and go.
/// The region that a home begins with stays the first until another one is four times as near, and
/// where a home is it stays until the other of the two has clearly less. Pure.
class Neighbourhood {
 public:
  /// `places`: in the home's own order; the first one is of the region that it begins with.
  explicit Neighbourhood(std::vector<PlacedNode> places) : places_(std::move(places)) {}

  /// What is known of those that stay counts on.
  void replace(std::vector<PlacedNode> places);
  /// A connection to `id` has come up. `load`: as in `PeerInfo`.
  void met(const NodeId& id, Millis round_trip, std::uint16_t load);
  /// How much `id` has will be another matter when it is met again.
  void forget_load(const NodeId& id) { load_by_node_.erase(id); }
  [[nodiscard]] bool has(const NodeId& id) const;
  /// Both must be known.
  [[nodiscard]] bool share_a_region(const NodeId& one, const NodeId& other) const;

  using Predicate = std::function<bool(const NodeId&)>;
  /// All that are open, the one where the home would rather be first. `is_own`: where it is now.
  [[nodiscard]] std::vector<NodeId> order(const Predicate& is_open, const Predicate& is_own) const;
  /// Of the open ones, those that it would have to meet to be sure of the first two.
  [[nodiscard]] std::vector<NodeId> unmet(const Predicate& is_open) const;

 private:
  [[nodiscard]] std::vector<PlacedNode> ranked(const Predicate& is_open,
                                               const Predicate& is_own) const;
  [[nodiscard]] int distance(const std::string& region) const;
  [[nodiscard]] bool is_better(const NodeId& rival, const NodeId& first,
                               const Predicate& is_own) const;

  std::vector<PlacedNode> places_;
  std::map<NodeId, std::uint16_t> load_by_node_;  ///< When it was met last.
  std::map<std::string, Millis> round_trip_by_region_;
};

}  // namespace hearth::home
