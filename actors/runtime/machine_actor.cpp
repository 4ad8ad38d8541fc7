#include "actors/runtime/machine_actor.hpp"

#include "actors/runtime/effect_queue.hpp"

#include <caf/exit_reason.hpp>

#include <map>
#include <utility>
#include <vector>

namespace hearth {

struct MachineActor::State {
  MachineActor* self;
  std::shared_ptr<AnyMachine> machine;
  MachinePorts ports;
  bool decides_for_group = machine->decides_for_group();
  EffectQueue<std::unique_ptr<CommandBatch>> queue = {};
  std::map<storage::StreamId, storage::Sequence> sequences = {};

  [[nodiscard]] Instant now() const { return self->clock().now(); }

  void fail(const Error& error) const {
    if (ports.failed) {
      ports.failed(error);
    }
    self->quit(caf::exit_reason::unhandled_exception);
  }

  /// Sets `append.expected` to the last sequence number of its log stream. That is read lazily, as
  /// a directory has a stream per account. If the read fails, stops the actor and returns false.
  bool set_expected(storage::Append& append) {
    auto known = sequences.find(append.stream);
    if (known == sequences.end()) {
      const auto last = ports.log->last_sequence(append.stream);
      if (!last) {
        fail(last.error());
        return false;
      }
      known = sequences.emplace(append.stream, last.value()).first;
    }
    append.expected = known->second;
    known->second = append.last();
    return true;
  }

  void send_appends(std::vector<storage::Append> appends) const {
    if (!decides_for_group) {
      for (auto& append : appends) {
        self->send(ports.writer, std::move(append));
      }
    } else if (!appends.empty()) {
      self->send(ports.writer, Decided{std::move(appends)});
    }
  }

  void let_out(AnyEffects& effects) const {
    if (ports.emit) {  // Events go first, so that each is recorded before its reply arrives.
      for (auto& event : effects.events) {
        ports.emit(std::move(event));
      }
    }
    for (auto& order : effects.link) {
      self->send(ports.link, std::move(order));
    }
    for (auto& reply : effects.replies) {
      self->send(ports.link, std::move(reply));
    }
    for (auto& ask : effects.asks) {
      self->send(ports.link, std::move(ask));
    }
    for (auto& tell : effects.tells) {
      self->send(ports.link, std::move(tell));
    }
    for (const auto& commands : effects.commands) {
      commands->send();
    }
    if (effects.stop) {
      fail(*effects.stop);
    }
  }

  void release() {
    while (auto effects = queue.release()) {
      let_out(*effects);
    }
  }

  void run(AnyEffects effects) {
    for (const auto& timer : effects.timers) {
      self->delayed_send(self, timer.after, TimerFired{timer.timer});
    }
    auto appends = std::exchange(effects.appends, {});
    effects.exact = effects.exact && appends.empty();
    if (decides_for_group && effects.exact) {
      self->send(ports.writer, Confirm{});
    }
    queue.hold(std::move(effects), appends.size());
    for (auto& append : appends) {
      if (!set_expected(append)) {
        return;
      }
    }
    send_appends(std::move(appends));
    release();
  }

  /// Drops the effects that await a commit. Their requesters get `outcome_unknown`, and may retry.
  void drop_held() {
    const Error unknown{ErrorCode::outcome_unknown, "leadership has changed: ask again"};
    while (auto effects = queue.drop()) {
      for (const auto& reply : effects->replies) {
        self->send(ports.link, Reply{reply.to, unknown});
      }
      for (const auto& ask : effects->asks) {
        self->send(self, Answered{ask.token, unknown});
      }
      if (effects->stop) {
        fail(*effects->stop);
      }
    }
  }

  void follow_lead(const LeadershipChanged& change) {
    if (!decides_for_group) {
      return;
    }
    drop_held();
    sequences.clear();
    if (change.decides) {
      self->send(ports.writer, ReignBegun{change.reign});
    }
    run(machine->step(change, now()));
  }

  /// Answers `overloaded` and returns true if the log is too far behind. Load is shed only here,
  /// before the machine's step: once a machine has decided, its events are written.
  [[nodiscard]] bool refuse_load(const Delivered& request) const {
    if (!request.reply_to || ports.door == nullptr || ports.door->open(now())) {
      return false;
    }
    self->send(ports.link, Reply{*request.reply_to, Error{ErrorCode::overloaded, "log is behind"}});
    return true;
  }
};

MachineActor::MachineActor(caf::actor_config& config, std::shared_ptr<AnyMachine> machine,
                           MachinePorts ports)
    : caf::event_based_actor(config),
      name_(machine->name()),
      state_(std::make_unique<State>(State{this, std::move(machine), std::move(ports)})) {}

MachineActor::~MachineActor() = default;

const AnyMachine* MachineActor::machine() const {
  return state_ ? state_->machine.get() : nullptr;
}

/// The ports refer to other actors, which would otherwise keep each other from being freed.
void MachineActor::on_exit() {
  state_.reset();
}

caf::behavior MachineActor::make_behavior() {
  auto* state = state_.get();
  if (state->ports.log != nullptr) {
    if (auto recovered = state->machine->recover(*state->ports.log); !recovered) {
      state->fail(recovered.error());
      return {};
    }
  }
  const auto step = [state](const auto& input) {
    state->run(state->machine->step(input, state->now()));
  };
  state->run(state->machine->start(state->now()));
  return {
      [state, step](const Delivered& input) {
        if (!state->refuse_load(input)) {
          step(input);
        }
      },
      [step](const Answered& input) { step(input); },
      [step](const PeerUp& input) { step(input); },
      [step](const PeerDown& input) { step(input); },
      [step](const TimerFired& input) { step(input); },
      [step](const NodesListed& input) { step(input); },
      [step](const PeerTime& input) { step(input); },
      [step](const PeerHealth& input) { step(input); },
      [step](const PeerBusy& input) { step(input); },
      [step](const AccountChanging& input) { step(input); },
      [state](const ExternalInput& input) {
        state->run(state->machine->step_external(input.value, state->now()));
      },
      [state](const Durable&) {
        state->queue.durable();
        state->release();
      },
      [state](const AppendRefused& refused) { state->fail(refused.error); },
      [state](const Confirmed&) {
        state->queue.confirmed();
        state->release();
      },
      [state](const LeadershipChanged& change) { state->follow_lead(change); },
  };
}

}  // namespace hearth
