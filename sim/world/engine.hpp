#pragma once
// Virtual time and the order of events, on CAF's testing scheduler: which actor runs next is drawn
// from the seed, and when nobody can run, time jumps to the next timer. The one file of the
// simulator that knows CAF's scheduler.

#include "messages/base/types.hpp"
#include "messages/envelope/message_kind.hpp"
#include "sim/random.hpp"
#include "sim/timers.hpp"
#include "sim/world/timer_queue.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace caf {
class resumable;
}
namespace caf::scheduler {
class test_coordinator;
}

namespace hearth {
struct Delivered;
}  // namespace hearth

namespace hearth::sim {

class PacedClock;
struct SteadyPace;

struct EngineConfig : caf::actor_system_config {
  EngineConfig();
};

/// One thread. Owns the actor system of all nodes.
class Engine final : public Timers {
 public:
  using Task = std::function<void()>;

  explicit Engine(Random order);
  Engine(const Engine&) = delete;
  Engine& operator=(const Engine&) = delete;
  /// Precondition: nobody but the engine holds actors any more.
  ~Engine() override;

  [[nodiscard]] caf::actor_system& system() { return system_; }
  [[nodiscard]] Instant now() const override;

  /// Runs `task` among messages: what a device or a kernel does. Tasks that are due at the same
  /// time run in the order of their making.
  void after(std::chrono::nanoseconds delay, Task task) override;
  /// Runs `task` between two messages, some steps after its time: what befalls a node from outside.
  /// It may call `settle`.
  void befall(std::chrono::nanoseconds delay, Task task);

  /// All machines stand still for `by` and go on as one: what was due meanwhile comes now, late.
  /// Only what `befall` has in store stands still with them.
  void leap(std::chrono::nanoseconds by);

  /// Runs one message, or jumps to the next timer, not beyond `end`. False: it is `end`, or nothing
  /// will ever happen again.
  bool step(Instant end);
  /// Runs every message that is ready now; time stands still.
  void settle();
  /// Messages that actors have handled.
  [[nodiscard]] std::uint64_t steps() const { return steps_; }

  /// A message that is about to be handled: its place among those that were ready, as drawn.
  struct Step {
    std::uint64_t drawn = 0;
    std::uint64_t ready = 0;
  };
  struct StepText {
    std::string node;
    std::string actor;
    std::string message;
  };
  /// Told of every step. `text` is slow: for whoever reads.
  std::function<void(const Step& step, const std::function<StepText()>& text)> watch;
  using Handles = std::function<void(MessageKind kind, const Delivered* request)>;
  /// `root` and all that it spawns, and so on, are of `node`, as `watch` tells them. `handles` is
  /// told of every message of another node that one of them is about to handle. For an answer,
  /// `request` is null.
  void name_tree(const caf::actor& root, const std::string& node, Handles handles);
  /// From now on the steady clock of the process of `root` runs at `rate` times the world's. At 0
  /// the process is suspended: its messages and timers wait.
  void set_pace(const caf::actor& root, double rate);
  /// What the steady clock of that process shows.
  [[nodiscard]] Instant steady_now(const caf::actor& root) const;
  /// If set, runs every step that handles such a message: for who wants to know how long it takes.
  std::function<void(MessageKind kind, const Task& step)> clock_in;

 private:
  bool run_misfortune();
  [[nodiscard]] bool is_idle() const;
  void run_one();
  [[nodiscard]] Instant next_event() const;
  void advance_to(Instant at);
  void run_message(const Step& step);
  [[nodiscard]] StepText text_of(caf::resumable& job) const;
  struct Owner {
    std::string node;
    Handles handles;
    std::shared_ptr<SteadyPace> pace;
  };
  [[nodiscard]] const Owner& owner_of(std::uint64_t actor) const;

  Random order_;
  EngineConfig config_;
  caf::actor_system system_;
  caf::scheduler::test_coordinator& scheduler_;
  PacedClock& clock_;
  std::vector<caf::resumable*> suspended_;  ///< Jobs of processes that are.
  TimerQueue timers_;
  std::deque<Task> due_;
  std::multimap<Instant, Task> misfortunes_;
  std::uint64_t steps_to_wait_ = 0;
  std::uint64_t steps_ = 0;
  std::vector<const Owner*> owner_by_id_;  ///< Of actors; null: the world's.
  std::deque<Owner> owners_;               // never moved
};

}  // namespace hearth::sim
