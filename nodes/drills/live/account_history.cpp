#include "nodes/drills/live/account_history.hpp"

#include "sim/check/linearizability.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <vector>

namespace hearth::drill {
namespace {

Millis whole_ms(Instant::duration time) {
  return std::chrono::duration_cast<Millis>(time);
}

/// A chain as one copy would have it: every new name makes it longer by one.
struct ChainModel {
  struct State {
    std::uint64_t length = 0;
    std::uint64_t name = 0;
    auto operator<=>(const State&) const = default;
  };
  struct Input {
    bool reads = false;
    std::uint64_t name = 0;
  };
  using Output = State;  ///< Of a new name, its own event.

  static State initial() { return {}; }
  static std::optional<State> step(const State& state, const Input& input, const Output* output) {
    const auto next = input.reads ? state : State{state.length + 1, input.name};
    return output == nullptr || *output == next ? std::optional(next) : std::nullopt;
  }
  static bool is_read(const Input& input) { return input.reads; }
  static std::string describe(const Input& input, const Output* output) {
    const auto what = input.reads ? "read" : fmt::format("name {}", input.name);
    return fmt::format("{} -> {}", what, output == nullptr ? "?" : describe(*output));
  }
  static std::string describe(const State& state) {
    return fmt::format("name {} by event {}", state.name, state.length);
  }
};

}  // namespace

void AccountHistory::take(const AccountLine& line) {
  const std::lock_guard lock(mutex_);
  switch (line.kind) {
    case AccountLine::Kind::renames:
    case AccountLine::Kind::reads:
      commands_[line.command] = {line.account, line.kind == AccountLine::Kind::reads, line.name,
                                 line.at, std::nullopt};
      waiting_.insert(line.command);
      meter_.began(wait_for(line), line.at);
      return;
    case AccountLine::Kind::answered: return answered(line);
    case AccountLine::Kind::failed:
      waiting_.erase(line.command);
      meter_.ended(wait_for(line), line.at, std::nullopt);
      return;
    case AccountLine::Kind::kept: accounts_[line.account].kept[line.length] = line.name; return;
    case AccountLine::Kind::whole: accounts_[line.account].is_whole = true; return;
  }
}

void AccountHistory::answered(const AccountLine& line) {
  const auto found = commands_.find(line.command);
  if (found == commands_.end() || waiting_.erase(line.command) == 0) {
    return;
  }
  auto& command = found->second;
  command.answer = line;
  meter_.ended(wait_for(line), line.at, whole_ms(line.at - command.asked));
  auto& acknowledged = accounts_[command.account].acknowledged;
  if (!command.reads) {
    acknowledged.emplace(line.length, line);
    return;
  }
  for (auto at = acknowledged.upper_bound(line.length); at != acknowledged.end(); ++at) {
    if (at->second.at < command.asked) {
      missed_.emplace(command.account, at->first);
    }
  }
}

void AccountHistory::begin(Instant count_users_from) {
  const std::lock_guard lock(mutex_);
  meter_.clear();
  meter_.users().count_from(count_users_from);
}

UserWaits AccountHistory::users_at(Instant now) const {
  const std::lock_guard lock(mutex_);
  return meter_.users_at(now);
}

Reading AccountHistory::read(std::string_view name, Instant now,
                             std::optional<Millis> window) const {
  const std::lock_guard lock(mutex_);
  if (name == "directory.acked_lost" && !commands_.empty()) {
    return Reading::of_total(static_cast<double>(missed_.size()));
  }
  return meter_.read(name, now, window);
}

/// Missed by a reader, or by the account at the end.
std::set<AccountHistory::Event> AccountHistory::lost() const {
  auto events = missed_;
  for (const auto& [number, account] : accounts_) {
    for (const auto& [length, line] : account.acknowledged) {
      const auto kept = account.kept.find(length);
      const bool is_there = kept != account.kept.end() && kept->second == line.name;
      if (account.is_whole && !is_there) {
        events.emplace(number, length);
      }
    }
  }
  return events;
}

/// Empty: the commands could have been done one after the other.
std::string AccountHistory::disorder() const {
  std::vector<sim::Operation<ChainModel>> history;
  for (const auto& [id, command] : commands_) {
    sim::Operation<ChainModel> operation;
    operation.key = fmt::format("account {}", command.account);
    operation.client = id;
    operation.input = {command.reads, command.name};
    operation.called = command.asked;
    if (const auto& answer = command.answer) {
      operation.answer =
          sim::Operation<ChainModel>::Answer{answer->at, {answer->length, answer->name}};
    }
    history.push_back(std::move(operation));
  }
  return sim::check_linearizability(history).explanation;
}

void AccountHistory::judge(Instant zero, Tolerance tolerance, RunOutcome& outcome) const {
  const std::lock_guard lock(mutex_);
  for (const auto& [account, length] : lost()) {
    const auto& line = accounts_.at(account).acknowledged.at(length);
    outcome.lost_events.push_back({fmt::format("account {}", account), "device_renamed",
                                   fmt::format("event {}", length), whole_ms(line.at - zero),
                                   fmt::format("name {}", line.name)});
    if (tolerance == Tolerance::within) {
      outcome.violations.push_back({"P1", whole_ms(line.at - zero), "accounts",
                                    fmt::format("event {} of account {} was acknowledged and has "
                                                "no effect",
                                                length, account)});
    }
  }
  if (const auto why = disorder(); !why.empty()) {
    outcome.violations.push_back({"P2", outcome.simulated, "accounts", why});
  }
  for (const auto& [number, account] : accounts_) {
    if (!account.is_whole) {
      outcome.waiting_for.push_back(fmt::format("account {} to be read", number));
    }
  }
  outcome.counters["account commands"] = commands_.size();
  outcome.counters["account commands without an answer"] = waiting_.size();
}

}  // namespace hearth::drill
