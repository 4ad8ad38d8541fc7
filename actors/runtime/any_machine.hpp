#pragma once
// The interface through which one shell runs every step machine. A machine M has
//   using External, Command;            what its node tells it, what it tells its node
//   static constexpr const char* name;  the actor's name in the node and on the link
//   Result<void> recover(const storage::LogReader&);
//   Effects<Command> start(Instant);
//   Effects<Command> step(const X&, Instant) for Delivered, Answered, PeerUp, PeerDown,
//                                            TimerFired and External
// It may also have a `step` for NodesListed, PeerTime, PeerHealth, PeerBusy and AccountChanging.
// One with a `step` for LeadershipChanged decides for a group of replicas.

#include "actors/runtime/step.hpp"

#include <any>
#include <functional>
#include <memory>
#include <typeinfo>
#include <utility>
#include <vector>

namespace hearth {

/// CommandBatch holds the type-erased commands of one machine step, to be sent to the node once all
/// log writes so far are durable.
class CommandBatch {
 public:
  virtual ~CommandBatch() = default;
  virtual void send() = 0;
};

using AnyEffects = Effects<std::unique_ptr<CommandBatch>>;

/// AnyMachine hides a state machine's type, so that the actor that runs it is compiled only once.
class AnyMachine {
 public:
  virtual ~AnyMachine() = default;

  [[nodiscard]] virtual const char* name() const = 0;
  [[nodiscard]] virtual bool decides_for_group() const = 0;
  /// Returns the wrapped machine if its type is `type`, or else null.
  [[nodiscard]] virtual const void* target(const std::type_info& type) const = 0;

  virtual Result<void> recover(const storage::LogReader& log) = 0;
  virtual AnyEffects start(Instant now) = 0;
  virtual AnyEffects step(const Delivered& input, Instant now) = 0;
  virtual AnyEffects step(const Answered& input, Instant now) = 0;
  virtual AnyEffects step(const PeerUp& input, Instant now) = 0;
  virtual AnyEffects step(const PeerDown& input, Instant now) = 0;
  virtual AnyEffects step(const TimerFired& input, Instant now) = 0;
  // This and the following `step` overloads do nothing if the machine has no `step` for the input.
  virtual AnyEffects step(const NodesListed& input, Instant now) = 0;
  virtual AnyEffects step(const PeerTime& input, Instant now) = 0;
  virtual AnyEffects step(const PeerHealth& input, Instant now) = 0;
  virtual AnyEffects step(const PeerBusy& input, Instant now) = 0;
  virtual AnyEffects step(const AccountChanging& input, Instant now) = 0;
  virtual AnyEffects step(const LeadershipChanged& input, Instant now) = 0;
  /// Precondition: `input` holds the machine's `External`.
  virtual AnyEffects step_external(const std::any& input, Instant now) = 0;
};

template <class M, class Input>
concept StepsOn = requires(M& machine, const Input& input) {
  machine.step(input, Instant{});
};

/// MachineAdapter wraps `M` as an `AnyMachine`. The callback for `M`'s commands must not block.
template <class M>
class MachineAdapter final : public AnyMachine {
 public:
  using Command = typename M::Command;
  using Port = std::function<void(Command)>;

  MachineAdapter(std::shared_ptr<M> machine, Port port)
      : machine_(std::move(machine)), port_(std::move(port)) {}

  [[nodiscard]] const char* name() const override { return M::name; }
  [[nodiscard]] bool decides_for_group() const override { return StepsOn<M, LeadershipChanged>; }
  [[nodiscard]] const void* target(const std::type_info& type) const override {
    return type == typeid(M) ? machine_.get() : nullptr;
  }

  Result<void> recover(const storage::LogReader& log) override { return machine_->recover(log); }
  AnyEffects start(Instant now) override { return erased(machine_->start(now)); }
  AnyEffects step(const Delivered& input, Instant now) override { return run(input, now); }
  AnyEffects step(const Answered& input, Instant now) override { return run(input, now); }
  AnyEffects step(const PeerUp& input, Instant now) override { return run(input, now); }
  AnyEffects step(const PeerDown& input, Instant now) override { return run(input, now); }
  AnyEffects step(const TimerFired& input, Instant now) override { return run(input, now); }
  AnyEffects step(const NodesListed& input, Instant now) override { return offer(input, now); }
  AnyEffects step(const PeerTime& input, Instant now) override { return offer(input, now); }
  AnyEffects step(const PeerHealth& input, Instant now) override { return offer(input, now); }
  AnyEffects step(const PeerBusy& input, Instant now) override { return offer(input, now); }
  AnyEffects step(const AccountChanging& input, Instant now) override { return offer(input, now); }
  AnyEffects step(const LeadershipChanged& input, Instant now) override {
    return offer(input, now);
  }
  AnyEffects step_external(const std::any& input, Instant now) override {
    const auto* external = std::any_cast<typename M::External>(&input);
    HEARTH_CHECK(external != nullptr);
    return run(*external, now);
  }

 private:
  class Batch final : public CommandBatch {
   public:
    Batch(const Port& port, std::vector<Command> commands)
        : port_(port), commands_(std::move(commands)) {}
    void send() override {
      for (auto& command : commands_) {
        port_(std::move(command));
      }
    }

   private:
    const Port& port_;
    std::vector<Command> commands_;
  };

  // Type-erases the commands in `effects`. Not inlined, or each `step` would compile a copy.
  [[nodiscard, gnu::noinline]] AnyEffects erased(Effects<Command> effects) const {
    CommonEffects& common = effects;
    AnyEffects any{std::move(common), {}};
    if (!effects.commands.empty()) {
      any.commands.emplace_back(std::make_unique<Batch>(port_, std::move(effects.commands)));
    }
    return any;
  }

  template <class Input>
  AnyEffects run(const Input& input, Instant now) {
    return erased(machine_->step(input, now));
  }

  template <class Input>
  AnyEffects offer([[maybe_unused]] const Input& input, [[maybe_unused]] Instant now) {
    if constexpr (StepsOn<M, Input>) {
      return run(input, now);
    } else {
      return {};
    }
  }

  std::shared_ptr<M> machine_;
  Port port_;
};

template <class M>
[[nodiscard]] std::shared_ptr<AnyMachine> any_machine(
    std::shared_ptr<M> machine, std::function<void(typename M::Command)> port) {
  return std::make_shared<MachineAdapter<M>>(std::move(machine), std::move(port));
}

}  // namespace hearth
