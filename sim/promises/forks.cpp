// P3: where a directory tells homes of one account different histories of it, each home keeps to
// what it has verified, lets in nobody whom only the others were told of, and says that there are
// two once it hears of another.

#include "actors/directory/account_group.hpp"
#include "actors/directory/chain_rows.hpp"
#include "actors/home/home_machine.hpp"
#include "sim/promises/checkers.hpp"
#include "sim/promises/group_copy.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <variant>

namespace hearth::sim {

namespace {

using directory::AccountGroup;

/// A home asks a directory every 30 s at least.
constexpr Millis noticed_within{35'000};

bool is_lie(const drill::Fault& fault) {
  return std::holds_alternative<drill::LieToHomes>(fault.action);
}

/// Keeps no home from hearing a directory for long.
bool is_harmless(const drill::Fault& fault) {
  return std::holds_alternative<drill::ResetProcess>(fault.action) ||
         std::holds_alternative<drill::HealAll>(fault.action);
}

class Forks final : public Checker {
 public:
  using Checker::Checker;
  [[nodiscard]] std::string_view promise() const override { return "P3"; }

  /// Its people may have it begin anew.
  void node_died(const NodeId& node) override { known_.erase(node); }

  void second_passed() override {
    if (std::none_of(scene_.method.begin(), scene_.method.end(), is_lie)) {
      return;
    }
    const bool must_be_noticed = !was_noticed_ && is_truth_heard();
    for (const auto& household : scene_.world().households()) {
      for (const auto* home : household.homes) {
        if (const auto* machine = home->machine<home::HomeMachine>()) {
          follow(*home, machine->history());
          look_for_thieves(household, *home, *machine);
        }
      }
      if (must_be_noticed) {
        expect_alarms(household);
      }
    }
    was_noticed_ = was_noticed_ || must_be_noticed;
  }

 private:
  struct Known {
    std::uint64_t length = 0;
    directory::ChainHash head;
  };

  /// The last lie was over long ago. Where anything else goes wrong homes may not have heard.
  [[nodiscard]] bool is_truth_heard() const {
    return std::all_of(scene_.method.begin(), scene_.method.end(), [this](const auto& fault) {
      const auto over = fault.at + fault.every * (fault.times - 1) + fault.lasts;
      return is_harmless(fault) || (is_lie(fault) && fault.lasts > Millis{0} &&
                                    scene_.now() > scene_.zero + over + noticed_within);
    });
  }

  /// By rules of its own: those of `ChainFollower` are what is judged. Before the last event of a
  /// closed account some may be missing.
  void follow(const SimNode& home, const chain::ChainFollower& history) {
    auto& known = known_[home.id()];
    if (history.length() == known.length && history.head() == known.head) {
      return;
    }
    if (history.length() < known.length ||
        (known.length > 0 && history.hash_at(known.length) != known.head)) {
      violate(home.name(), "gave up the history of its account that it had verified");
    }
    directory::ChainHash last;
    for (const auto& recorded : history.events()) {
      const auto read = directory::read_event(recorded.event).value();
      const bool closes = std::holds_alternative<directory::AccountClosed>(read.event.action);
      if (read.event.number > known.length && read.event.previous != last && !closes) {
        violate(home.name(), fmt::format("took event {}, which does not follow the one before",
                                         read.event.number));
      }
      last = read.hash;
    }
    known = {history.length(), history.head()};
  }

  void look_for_thieves(const Household& household, const SimNode& home,
                        const home::HomeMachine& machine) {
    for (const auto* other : household.homes) {
      const auto* told = other->machine<home::HomeMachine>();
      const auto* theirs = told == nullptr ? nullptr : told->history().chain();
      if (other == &home || theirs == nullptr) {
        continue;
      }
      for (const auto& member : theirs->members()) {
        if (!machine.history().was_enrolled(member.id) &&
            machine.may_come_in(member.id, scene_.now())) {
          violate(home.name(), "lets in " + member.device.name + ", of whom only " + other->name() +
                                   " was told");
        }
      }
    }
  }

  void expect_alarms(const Household& household) {
    const auto account = scene_.shares.account_of(household.founder);
    const auto map = directory::founding_map(scene_.world().groups());
    const auto copy =
        account ? newest_copy(scene_.world(), map.group_of(directory::bucket_of(account->view())))
                : nullptr;
    for (const auto* home : household.homes) {
      const auto* machine = home->machine<home::HomeMachine>();
      if (copy == nullptr || machine == nullptr || machine->has_raised_alarm() ||
          machine->is_dormant()) {
        continue;
      }
      const auto& history = machine->history();
      const auto kept =
          directory::read_chain_event(*copy, AccountGroup::stream, *account, history.length());
      if (kept && kept.value() && hash_of(kept.value()->event) != history.head()) {
        violate(home->name(), "has another history than its account, and does not say so");
      }
    }
  }

  std::map<NodeId, Known> known_;  ///< By home: since its process started.
  bool was_noticed_ = false;       ///< Looked at once, when it was time.
};

}  // namespace

std::unique_ptr<Checker> fork_checker(Scene& scene) {
  return std::make_unique<Forks>(scene);
}

}  // namespace hearth::sim
