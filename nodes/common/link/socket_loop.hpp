#pragma once

#include <caf/actor_system.hpp>
#include <caf/intrusive_ptr.hpp>
#include <caf/io/middleman.hpp>
#include <caf/io/network/multiplexer.hpp>
#include <caf/policy/work_sharing.hpp>
#include <caf/resumable.hpp>
#include <caf/scheduler/coordinator.hpp>

#include <utility>

namespace hearth {

/// CAF's scheduling policy of a node: actors run on the thread that has its sockets. What comes in
/// is decided on and answered without waking another thread, which would cost more than most
/// messages do. Whatever blocks has a thread of its own, as commits and names have.
struct SocketLoop : caf::policy::work_sharing {
  using Scheduler = caf::scheduler::coordinator<SocketLoop>;

  /// The one worker that CAF wants has nothing to do but to end.
  template <class Coordinator>
  void central_enqueue(Coordinator* self, caf::resumable* job) {
    auto& loop = self->system().middleman().backend();
    loop.post([this, self, &loop, job = caf::intrusive_ptr<caf::resumable>(job, false)]() mutable {
      if (job->resume(&loop, self->max_throughput()) == caf::resumable::resume_later) {
        central_enqueue(self, job.release());
      }
    });
  }
};

}  // namespace hearth
