#pragma once

#include "actors/relay/relay_engine_machine.hpp"

#include <functional>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace hearth {

/// One command to the loop that forwards bytes between sockets: a socket operation, or a callback.
using SpliceEffect = std::variant<relay::ReadUpTo, relay::SendBytes, relay::Join, relay::ShutDown,
                                  relay::Close, std::function<void()>>;
using SpliceEffects = std::vector<SpliceEffect>;

/// SpliceRules is how the loop that forwards bytes between sockets, real or simulated, reports
/// events to the super-peer's or edge's state machine. Most calls are `RelayEngineMachine`'s.
class SpliceRules {
 public:
  SpliceRules() = default;
  SpliceRules(const SpliceRules&) = delete;
  SpliceRules& operator=(const SpliceRules&) = delete;
  virtual ~SpliceRules() = default;

  virtual SpliceEffects accepted(relay::ConnectionId id, const std::string& source,
                                 Instant now) = 0;
  /// Called after `accepted`, with the time that the connection spent in the kernel's accept queue.
  virtual void waited(Millis /*time*/) {}
  virtual SpliceEffects bytes(relay::ConnectionId id, BytesView bytes, Instant now) = 0;
  virtual SpliceEffects drained(relay::ConnectionId id, Instant now) = 0;
  virtual SpliceEffects broken(relay::ConnectionId id, Instant now) = 0;
  virtual void moved(relay::ConnectionId /*id*/, std::uint64_t /*bytes*/) {}
  /// Called when `relay::FairShares::used` reports that an account is held at its rate limit.
  virtual void throttled(const AccountId& /*account*/) {}
  virtual SpliceEffects tick(Instant now) = 0;
  virtual SpliceEffects stop() = 0;
  [[nodiscard]] virtual std::optional<Instant> next_tick() const = 0;
  [[nodiscard]] virtual relay::EngineCounts counts() const = 0;
};

/// MachineRules passes socket events to the state machine `Machine`, and returns its effects to the
/// forwarding loop. `Derived` needs a `carry_out` overload for each effect that the loop lacks.
template <class Derived, class Machine>
class MachineRules : public SpliceRules {
 public:
  explicit MachineRules(Machine machine) : machine_(std::move(machine)) {}

  SpliceEffects bytes(relay::ConnectionId id, BytesView bytes, Instant now) override {
    return for_loop(machine_.bytes(id, bytes, now));
  }
  SpliceEffects drained(relay::ConnectionId id, Instant now) override {
    return for_loop(machine_.drained(id, now));
  }
  SpliceEffects broken(relay::ConnectionId id, Instant now) override {
    return for_loop(machine_.broken(id, now));
  }
  SpliceEffects tick(Instant now) override { return for_loop(machine_.tick(now)); }
  SpliceEffects stop() override { return for_loop(machine_.stop()); }
  [[nodiscard]] std::optional<Instant> next_tick() const override { return machine_.next_tick(); }
  [[nodiscard]] relay::EngineCounts counts() const override { return machine_.counts(); }

  template <class Command>
  SpliceEffects order(const Command& command, Instant now) {
    return for_loop(machine_.order(command, now));
  }

 protected:
  [[nodiscard]] Machine& machine() { return machine_; }

  template <class Effects>
  SpliceEffects for_loop(Effects effects) {
    SpliceEffects converted;
    const auto convert = [this, &converted](auto& effect) {
      if constexpr (std::is_constructible_v<SpliceEffect, decltype(effect)>) {
        converted.emplace_back(std::move(effect));
      } else {
        converted.emplace_back(std::function<void()>([this, own = std::move(effect)]() mutable {
          static_cast<Derived*>(this)->carry_out(std::move(own));
        }));
      }
    };
    for (auto& effect : effects) {
      std::visit(convert, effect);
    }
    return converted;
  }

 private:
  Machine machine_;
};

class RelayRules final : public MachineRules<RelayRules, relay::RelayEngineMachine> {
 public:
  using Report = std::function<void(relay::RelayExternal)>;

  RelayRules(const relay::EngineLimits& limits, Report report)
      : MachineRules(relay::RelayEngineMachine(limits)), report_(std::move(report)) {}

  SpliceEffects accepted(relay::ConnectionId id, const std::string& /*source*/,
                         Instant now) override {
    return for_loop(machine().accepted(id, now));
  }
  void moved(relay::ConnectionId id, std::uint64_t bytes) override { machine().moved(id, bytes); }
  void throttled(const AccountId& account) override { report_(relay::AccountThrottled{account}); }
  void carry_out(relay::RelayExternal event) const { report_(std::move(event)); }

 private:
  Report report_;
};

}  // namespace hearth
