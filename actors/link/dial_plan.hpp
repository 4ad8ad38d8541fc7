#pragma once

#include "messages/base/ids.hpp"
#include "messages/base/types.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace hearth::link {

/// Which nodes to keep connected, and when to try again: jittered back-off, doubling from 50 ms
/// to 5 s, forgotten once a connection has held for a while. Pure; chance comes from a seed.
///
/// With a budget, all nodes together get a dozen retries, and then less than one a second. A node
/// that has refused is called at the time that it named. While two of one role have, the others of
/// that role are left alone, since they are probably as busy. So is a node that has hung up, and
/// now lets a try wait.
///
/// `pace` slows the redials of one role further. It never delays the first try of a node.
class DialPlan {
 public:
  explicit DialPlan(std::uint64_t seed, bool has_budget = false)
      : chance_(seed), has_budget_(has_budget) {}

  void want(const NodeId& node, Role role = Role::none);
  void forget(const NodeId& node);
  [[nodiscard]] bool wants(const NodeId& node) const { return targets_.count(node) != 0; }
  [[nodiscard]] std::vector<NodeId> wanted() const;

  /// Each redial of a node of `role` waits for a drawn part of `spread`, until that is zero again.
  void pace(Role role, Millis spread);

  /// One try, the `number`-th since the last connection that held.
  struct Try {
    NodeId node;
    std::uint32_t number = 0;
  };
  /// The tries that are due; they count as begun, until `came` or `failed`.
  [[nodiscard]] std::vector<Try> due(Instant now);

  /// A connection of `node` is proven, whoever dialled it.
  void came(const NodeId& node, Instant now);
  /// The connection of `node` is lost. `has_hung_up`: it did not fall silent, so its machine runs.
  void went(const NodeId& node, Instant now, bool has_hung_up = false);
  /// The try came to nothing.
  void failed(const NodeId& node, bool has_hung_up = false);
  /// The try was refused, and the next one is due at `until`.
  void refused(const NodeId& node, Instant until);

  /// When the next try is due.
  [[nodiscard]] std::optional<Instant> next() const { return next_; }

 private:
  enum class Phase : std::uint8_t { waiting, trying, connected };
  struct Target {
    Role role = Role::none;
    Phase phase = Phase::waiting;
    Instant next{};
    Instant since{};                          ///< Connected.
    std::optional<Instant> paced_since = {};  ///< Its last try, or the loss of its connection.
    double paced_share = 0;                   ///< Of the spread, drawn at that time.
    std::uint32_t tries = 0;
    bool has_refused = false;  ///< Its last try.
    bool has_hung_up = false;
  };

  [[nodiscard]] Millis pause_after(std::uint32_t tries);
  void draw_pace(Target& target, Instant now);
  [[nodiscard]] Instant paced_until(const Target& target) const;
  [[nodiscard]] bool must_pay(const Target& target) const;
  [[nodiscard]] Instant due_at(const Target& target) const;
  void find_next();

  std::map<NodeId, Target> targets_;
  std::optional<Instant> next_;  ///< Asked for after every input of a link, and seldom another one.
  std::uint64_t chance_;
  std::uint64_t pace_chance_ = ~chance_;
  std::map<Role, Millis> spread_by_role_;
  bool has_budget_;
  Instant budget_at_ = Instant::min();  ///< From then on it pays for a retry.
};

}  // namespace hearth::link
