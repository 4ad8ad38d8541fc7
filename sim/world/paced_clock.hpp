#pragma once

#include "messages/base/types.hpp"

#include <caf/detail/test_actor_clock.hpp>

#include <functional>
#include <map>

namespace hearth::sim {

/// SteadyPace converts between the world's time and the steady clock of one process.
struct SteadyPace {
  double rate = 1;  ///< Of the process's seconds to one of the world. 0 while it is suspended.
  Instant world_since{};
  Instant own_since{};

  [[nodiscard]] Instant own_time(Instant world) const;
  /// The first moment at which the process's clock shows `own`. Precondition: `rate` is above 0.
  [[nodiscard]] Instant world_time(Instant own) const;
};

/// PacedClock is CAF's test clock, on which each process can have a steady clock of its own. An
/// actor reads the time, and sets its timers, by the pace that is `running`. `current_time` stays
/// the world's time.
class PacedClock final : public caf::detail::test_actor_clock {
 public:
  /// Says whether the actor with this id belongs to the process.
  using Owns = std::function<bool(caf::actor_id)>;

  [[nodiscard]] time_point now() const noexcept override;
  using test_actor_clock::schedule_message;
  void schedule_message(time_point due, caf::strong_actor_ptr receiver,
                        caf::mailbox_element_ptr content) override;
  void cancel_all() override;

  /// Changes the rate of `pace`, and moves the timers of its process to match.
  void set_rate(SteadyPace& pace, double rate, const Owns& owns);

  const SteadyPace* running = nullptr;  ///< Of the actor that runs now. Null: none does.

 private:
  /// The timers of suspended processes, by their own time.
  std::map<const SteadyPace*, schedule_map> suspended_;  // never iterated
};

}  // namespace hearth::sim
