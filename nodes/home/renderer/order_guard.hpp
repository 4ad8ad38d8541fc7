#pragma once

#include "nodes/home/renderer/listener_source.hpp"
#include "nodes/home/renderer/play_queue.hpp"

#include <memory>

namespace hearth::renderer {

/// OrderGuard keeps an order from making an entry play that its sender may not see. A queue plays
/// in its starter's scope, so the player itself would not notice. What the starter has queued
/// still follows by itself.
///
/// Call `begin` when a command begins to run. `source`, `home` and `queue` must outlive the guard.
class OrderGuard {
 public:
  OrderGuard(const ListenerSource& source, const NodeId& home, const PlayQueue& queue)
      : source_(source), home_(home), queue_(queue) {}

  /// `sender` is null for a key of the device and for the player's own timer.
  void begin(std::shared_ptr<const Listener> sender) { sender_ = std::move(sender); }
  [[nodiscard]] const Listener& sender() const { return sender_ ? *sender_ : source_.listener(); }
  /// The running command has paused the queue, which its sender may therefore undo.
  void note_pause() { paused_by_ = sender().login.id; }
  /// Call it between commands.
  void forget_ended_pause() {
    paused_by_ = queue_.state() == PlayState::paused ? paused_by_ : home::GrantId{};
  }

  /// Succeeds if the sender may play the queue from its entry `index`.
  /// Errors: `not_allowed`, and those of the home.
  Task<> admit_start(std::size_t index) const;
  /// Likewise for making `list` the queue, whose current entry begins anew if it `starts`. The task
  /// uses `list` only before it first waits.
  Task<> admit(const TrackList& list, bool starts) const;

 private:
  const ListenerSource& source_;
  const NodeId& home_;
  const PlayQueue& queue_;
  std::shared_ptr<const Listener> sender_;
  home::GrantId paused_by_;
};

}  // namespace hearth::renderer
