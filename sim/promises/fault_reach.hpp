#pragma once

#include "sim/promises/scene.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace hearth::sim {

/// FaultReach tells which nodes and links surely work now. The world shows a dead process and a
/// partition. Every other fault of the plan counts against all the nodes that it may have chosen,
/// so a checker that relies on this never blames a node for a fault.
///
/// Call `look` once a second.
class FaultReach final {
 public:
  explicit FaultReach(Scene& scene) : scene_(scene) {}

  void look();

  /// Whether a fault may slow the node down, or corrupt its clock, its disk or what it is told.
  [[nodiscard]] bool may_be_hindered(const SimNode& node) const;
  /// Whether both run unhindered, and nothing is wrong with the way between them.
  [[nodiscard]] bool is_clear(const SimNode& one, const SimNode& other) const;
  /// When the last fault ended that may have hindered one of them or the way between them, apart
  /// from those that the world shows. While one lasts, that is now.
  [[nodiscard]] Instant unhindered_since(const SimNode& one, const SimNode& other) const;
  /// Whether every fault so far was one that the world shows.
  [[nodiscard]] bool has_been_plain() const { return has_been_plain_; }

 private:
  /// Empty: every node.
  using Names = std::set<std::string>;
  struct Reach {
    Millis from{0};
    std::optional<Millis> until = {};  ///< Nothing: until all is healed.
    Millis every{0};
    std::int64_t rounds = 1;
    std::optional<Millis> round_lasts = {};  ///< Likewise. Zero: it passes at once.
    Names nodes = {};
    std::optional<Names> peers = {};  ///< Of a fault of links: their other ends.
    bool is_active = false;

    [[nodiscard]] bool lies_between(const SimNode& one, const SimNode& other) const;
  };

  [[nodiscard]] Names names_of(const drill::NodeChoice& choice) const;
  void read_plan();

  Scene& scene_;
  std::size_t faults_read_ = 0;
  std::vector<Reach> reaches_;
  std::optional<Instant> first_healed_at_;
  bool has_been_plain_ = true;
};

/// Whether the plan has a fault of one of these kinds.
template <class... Kinds>
[[nodiscard]] bool has_fault(const drill::FaultPlan& plan) {
  return std::ranges::any_of(plan, [](const drill::Fault& fault) {
    return (std::holds_alternative<Kinds>(fault.action) || ...);
  });
}

}  // namespace hearth::sim
