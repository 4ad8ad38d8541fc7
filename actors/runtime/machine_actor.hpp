#pragma once
// The one CAF shell of all step machines; any_machine.hpp says what a machine has.
// The shell appends, holds effects until they may leave, and hands them out in their order. It
// decides nothing. Runs on the actor.

#include "actors/runtime/any_machine.hpp"
#include "actors/runtime/caf_protocol.hpp"
#include "actors/runtime/log_door.hpp"

#include <caf/behavior.hpp>
#include <caf/event_based_actor.hpp>

#include <functional>
#include <memory>

namespace hearth {

/// What a machine's shell borrows from its node. All of it outlives the actors.
struct MachinePorts {
  const storage::LogReader* log = nullptr;
  const LogDoor* door = nullptr;
  caf::actor writer;
  caf::actor link;
  std::function<void(const Error&)> failed;       ///< Why the node is about to stop.
  std::function<void(TelemetryEvent)> emit = {};  ///< May be empty; must not block.
};

class MachineActor final : public caf::event_based_actor {
 public:
  MachineActor(caf::actor_config& config, std::shared_ptr<AnyMachine> machine, MachinePorts ports);
  ~MachineActor() override;

  /// Null once the actor has ended.
  [[nodiscard]] const AnyMachine* machine() const;

  [[nodiscard]] const char* name() const override { return name_; }
  void on_exit() override;

 protected:
  caf::behavior make_behavior() override;

 private:
  struct State;
  const char* name_;
  std::unique_ptr<State> state_;
};

}  // namespace hearth
