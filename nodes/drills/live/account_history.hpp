#pragma once
// What was acknowledged to the devices that command accounts in a live run, and whether it could
// be so: P1 and P2, as in the simulator.

#include "messages/base/types.hpp"
#include "nodes/common/support/text/account_line.hpp"
#include "sim/drill/outcome.hpp"
#include "sim/drill/probe_meter.hpp"

#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::drill {

/// Any thread.
class AccountHistory final {
 public:
  explicit AccountHistory(const std::vector<SteadyState>& bounds = {}, std::uint64_t users = 1)
      : users_(users) {
    meter_.set_bounds(bounds);
  }

  void take(const AccountLine& line);
  /// How long the cluster took to come up is no part of its steady state.
  void begin(Instant count_users_from = {});
  /// The accounts are dealt out to the users.
  [[nodiscard]] UserWaits users_at(Instant now) const;

  /// Of the probes `directory.*`; nothing where there is nothing to measure yet.
  [[nodiscard]] std::optional<double> probe(std::string_view name, Instant now) const {
    return read(name, now).shown;
  }
  [[nodiscard]] Reading read(std::string_view name, Instant now,
                             std::optional<Millis> window = {}) const;

  /// Adds what was lost, what no order of the commands explains, and whose end is not known. Times
  /// count from `zero`. Call when all lines are there.
  void judge(Instant zero, Tolerance tolerance, RunOutcome& outcome) const;

 private:
  struct Command {
    std::uint64_t account = 0;
    bool reads = false;
    std::uint64_t name = 0;  ///< That it gives.
    Instant asked;
    std::optional<AccountLine> answer;
  };
  /// By the length that the chain had then.
  struct Account {
    std::map<std::uint64_t, AccountLine> acknowledged;
    std::map<std::uint64_t, std::uint64_t> kept;  ///< Names, at the end.
    bool is_whole = false;                        ///< All that was kept is known.
  };
  using Event = std::pair<std::uint64_t, std::uint64_t>;  ///< Account and length.

  [[nodiscard]] Wait wait_for(const AccountLine& line) const {
    return {Wait::Kind::command, line.account % users_, line.command};
  }
  void answered(const AccountLine& line);
  [[nodiscard]] std::set<Event> lost() const;
  [[nodiscard]] std::string disorder() const;

  std::uint64_t users_;
  mutable std::mutex mutex_;
  std::map<std::uint64_t, Command> commands_;
  std::set<std::uint64_t> waiting_;  ///< Commands without an answer.
  std::map<std::uint64_t, Account> accounts_;
  std::set<Event> missed_;  ///< By somebody who read after they had been acknowledged.
  ProbeMeter meter_;
};

}  // namespace hearth::drill
