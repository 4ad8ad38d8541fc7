#pragma once

#include "actors/link/link_limits.hpp"
#include "actors/runtime/step.hpp"
#include "messages/seal/node_list.hpp"

#include <set>
#include <utility>

namespace hearth::link {

/// IdlePolicy reduces the traffic of an unused home, which sends its super-peers heartbeats (empty
/// frames) in place of pings. A dormant home also defers (parks) its dials of directories, unless
/// `keep_directories` is set. Dials of nodes missing from the node list are deferred too. After
/// `set`, `keep_directories` or a new node list, the link retries each of `take_deferred`. Pure.
class IdlePolicy {
 public:
  IdlePolicy(const seal::NodeList& nodes, const LinkLimits& limits)
      : nodes_(nodes), limits_(limits) {}

  /// Stores the home's idle state. Returns true if `is_unused` changed: heartbeats start or stop.
  [[nodiscard]] bool set(const Idle& idle, Instant now) {
    const bool has_changed = std::exchange(idle_, idle).is_unused != idle.is_unused;
    if (has_changed) {
      beat_due_ = idle.is_unused ? now : Instant::max();
    }
    return has_changed;
  }
  void keep_directories(bool are_kept) { keeps_directories_ = are_kept; }
  [[nodiscard]] const Idle& state() const { return idle_; }

  /// Returns whether a heartbeat to the super-peers is due, and if so schedules the next one.
  [[nodiscard]] bool take_beat(Instant now) {
    if (now < beat_due_) {
      return false;
    }
    beat_due_ = now + limits_.beat_period;
    return true;
  }
  [[nodiscard]] Instant wake_at() const { return beat_due_; }

  [[nodiscard]] bool is_parked(const NodeId& node) const {
    const auto* listed = idle_.is_dormant && !keeps_directories_ ? nodes_.find(node) : nullptr;
    return listed != nullptr && listed->role == Role::directory;
  }
  /// Notes that an idle home disconnected from the directory `node`, to redial it when it wakes.
  void on_parked(const NodeId& node) {
    defer(node);
    needs_no_directory_ = true;
  }
  /// Call it when a dial of a directory ends. The health check then requires a directory again.
  void on_directory_tried() { needs_no_directory_ = false; }
  [[nodiscard]] bool needs_no_directory() const { return needs_no_directory_; }

  void defer(const NodeId& node) { deferred_.insert(node); }
  void forget(const NodeId& node) { deferred_.erase(node); }
  [[nodiscard]] std::set<NodeId> take_deferred() { return std::exchange(deferred_, {}); }

 private:
  const seal::NodeList& nodes_;
  const LinkLimits& limits_;
  Idle idle_;
  bool keeps_directories_ = false;
  bool needs_no_directory_ = false;
  Instant beat_due_ = Instant::max();
  std::set<NodeId> deferred_;
};

}  // namespace hearth::link
