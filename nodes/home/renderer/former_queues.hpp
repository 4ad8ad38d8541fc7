#pragma once

#include "nodes/home/renderer/inspection.hpp"
#include "nodes/home/renderer/play_queue.hpp"
#include "nodes/home/renderer/play_request.hpp"

#include <deque>

namespace hearth::renderer {

/// FormerQueues remembers who had started a queue when somebody else gave it an order. If that
/// sender plays the queue again, as Undo does, it goes on for its starter, whose place it is.
///
/// Call `note_order` before each order is carried out. `source` and `queue` must outlive this.
class FormerQueues {
 public:
  FormerQueues(const ListenerSource& source, const PlayQueue& queue)
      : source_(source), queue_(queue) {}

  void note_order(const Listener& sender);
  /// Gives the starter of the remembered queue that has all items of `request`. It gives the
  /// request's own listener if there is none, if that listener does not see every item, or if the
  /// starter no longer sees the first to play. It never fails, and is bound to this object's scope.
  Task<Listener> find_starter(const PlayRequest& request) { return scope_.bind(look_up(request)); }

 private:
  struct Former {
    home::GrantId sender;
    Listener starter;
    IdSet items;
    Instant ordered_at;
  };

  Task<Listener> look_up(const PlayRequest& request) const;

  const ListenerSource& source_;
  const PlayQueue& queue_;
  std::deque<Former> queues_;  ///< The latest first.
  TaskScope scope_;
};

}  // namespace hearth::renderer
