#pragma once

#include "sim/promises/fault_reach.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace hearth::sim {

/// HomeContact follows what each home could know and what it knows: since when it has run
/// unhindered, since when it has reached a directory that is in contact with its leaders, and when
/// it verified each event of an account. The deadlines of P3 count from these times.
///
/// Call `look` once a second. Every time is therefore up to a second late, in the home's favour.
class HomeContact final {
 public:
  explicit HomeContact(Scene& scene) : scene_(scene), reach_(scene) {}

  void look();
  void node_died(const NodeId& node);

  [[nodiscard]] const FaultReach& reach() const { return reach_; }
  /// These return nothing if it is not so now.
  [[nodiscard]] std::optional<Instant> calm_since(const NodeId& home) const;
  [[nodiscard]] std::optional<Instant> in_contact_since(const NodeId& home) const;
  /// When the home learned of the event with that number in the chain of `account`.
  [[nodiscard]] std::optional<Instant> heard_at(const NodeId& home, const AccountId& account,
                                                std::uint64_t number) const;

 private:
  /// When a chain was first seen with each length.
  using Lengths = std::map<std::uint64_t, Instant>;
  struct Watched {
    std::optional<Instant> calm_since;
    std::optional<Instant> in_contact_since;
    std::map<AccountId, Lengths> chains;
    seal::NodeListVersion listed_in;
    std::vector<NodeId> directories;  ///< Those that the home connects to, by that list.
  };

  [[nodiscard]] std::set<NodeId> led_directories() const;
  [[nodiscard]] bool reaches(const SimNode& home, const SimNode& directory) const;
  void watch(const SimNode& home, const std::set<NodeId>& led);
  void note_chains(const SimNode& home, Watched& watched);

  Scene& scene_;
  FaultReach reach_;
  std::map<NodeId, Watched> homes_;
  Instant looked_at_{};
};

}  // namespace hearth::sim
