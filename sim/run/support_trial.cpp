#include "sim/run/support_trial.hpp"

#include "actors/directory/account_group.hpp"
#include "actors/home/home_machine.hpp"
#include "messages/directory/erasure_record.hpp"
#include "sim/promises/group_copy.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <memory>
#include <optional>

namespace hearth::sim {
namespace {

using namespace std::chrono_literals;
using replication::OperatorAnswer;

/// SupportTrial gives an operator's orders about one household, and judges the answers.
class SupportTrial final {
 public:
  explicit SupportTrial(Town& town)
      : town_(town),
        random_(town.world().fork("support trial")),
        household_(*town.open_households().front()),
        directories_(town.world().nodes(drill::Role::directory)) {
    std::erase_if(directories_,
                  [&town](auto* each) { return town.world().struck().contains(each); });
  }

  void run() {
    const directory::ChangeAuthor author{"olga", "asked for by " + household_.account};
    for (const auto order : {directory::QuotaOrder::set, directory::QuotaOrder::suspend}) {
      give({directory::AccountQuota{household_.account, order, 1ULL << 50U, author}}, true);
    }
    give({directory::RecordChange{{.id = {{1}}, .action = "admit", .author = {"olga"}}}}, true);
    town_.world().run_for(3s);
    auto& home = *household_.homes.front();
    const auto found = find(home);
    if (!found || found->name != household_.account || found->suspended_ms == 0) {
      town_.record().violate(
          "P1", "accounts",
          found ? fmt::format("a home of {} leads to {}, suspended since {}", household_.account,
                              found->name, found->suspended_ms)
                : "a home's label leads to no account");
      return;
    }
    const auto erasure = [&](const seal::SecretKey& key) {
      return replication::OperatorOrder{directory::EraseAccount{
          found->account, directory::sign_erasure(found->account, found->suspended_ms, key),
          author}};
    };
    town_.world().run_for(erasure_wait);
    if (std::holds_alternative<Accepted>(
            give(erasure(household_.recovery.signing_seed), false).what)) {
      town_.record().violate("P3", "accounts", "an account is erased without a root key");
    }
    give(erasure(town_.world().root()), true);
    home.crash();
    home.boot();
    town_.world().run_for(30s);
    const auto* machine = home.machine<home::HomeMachine>();
    if (machine == nullptr || machine->has_raised_alarm() || machine->history().is_closed()) {
      town_.record().violate("P6", home.name(), "refuses its household after an erasure");
    }
    for (auto* each : directories_) {
      check_rows(*each);
      check_lists(*each, found->account);
    }
    town_.record().count("erasures");
  }

 private:
  static constexpr Millis patience{60'000};

  /// Nothing if `directory` is down, or crashes before it answers.
  std::optional<OperatorAnswer> ask(SimNode& directory, const replication::OperatorOrder& order,
                                    bool crashes = false) {
    auto& world = town_.world();
    const auto answer = std::make_shared<std::optional<OperatorAnswer>>();
    directory.order(order, [answer](const OperatorAnswer& told) { *answer = told; });
    if (crashes) {
      world.run_for(Millis(random_.below(300)));
      auto& victim = *directories_[random_.below(directories_.size())];
      victim.crash();
      victim.boot();
    }
    for (const auto end = world.engine().now() + 3s; !*answer && world.engine().step(end);) {
    }
    return *answer;
  }

  /// A directory that distrusts its clock dates no suspension, and erases nothing.
  void restart_doubtful_clocks() {
    for (auto* each : directories_) {
      if (each->up() && !each->compared_clock().trusted()) {
        each->crash();
        each->boot();
      }
    }
  }

  /// Repeats `order` until an answer is final, as an operator would.
  OperatorAnswer give(const replication::OperatorOrder& order, bool must_work) {
    auto& world = town_.world();
    bool crashes = must_work && random_.chance(0.5);
    for (const auto end = world.engine().now() + patience; world.engine().now() < end;) {
      restart_doubtful_clocks();
      auto& directory = *directories_[random_.below(directories_.size())];
      const auto answer = ask(directory, order, std::exchange(crashes, false));
      const auto* error = answer ? std::get_if<Error>(&answer->what) : nullptr;
      if (answer &&
          (error == nullptr || (!must_work && kind_of(error->code) == ErrorKind::refused))) {
        return *answer;
      }
      world.run_for(1s);
    }
    town_.record().violate("P1", "accounts", "an operator's order is not carried out");
    return {Error{}};
  }

  template <class Answer>
  std::optional<Answer> question(SimNode& directory, directory::SupportQuestion question) {
    const auto answer = ask(directory, {directory::AskSupport{std::move(question)}});
    const auto* told = answer ? std::get_if<directory::SupportAnswered>(&answer->what) : nullptr;
    return told == nullptr ? std::nullopt : std::optional(std::get<Answer>(told->answer));
  }

  std::optional<directory::Subscriber> find(const SimNode& home) {
    directory::FindSubscriber wanted{.label = edge::label_of(home.id())};
    const auto leader = town_.world().leader_of(directory::map_group);
    auto& directory = leader == nullptr ? *directories_.front() : *leader;
    town_.world().run_for(10s);  // A directory that has crashed catches up.
    auto shown = question<directory::SubscriberShown>(directory, wanted);
    for (; shown && !shown->subscriber;
         shown = question<directory::SubscriberShown>(directory, wanted)) {
      wanted.bucket = shown->bucket;
    }
    return shown ? shown->subscriber : std::nullopt;
  }

  void check_rows(SimNode& directory) {
    const Bytes name(household_.account.begin(), household_.account.end());
    std::size_t rows_with_name = 0;
    const auto look = [&](std::string_view /*key*/, BytesView value) {
      rows_with_name += std::ranges::contains_subrange(value, name) ? 1U : 0U;
      return Result<void>();
    };
    for (std::uint32_t group = 0; directory.up() && group < town_.world().groups(); ++group) {
      if (const auto copy = copy_in(*directory.log(), GroupId{group})) {
        static_cast<void>(copy->streams(
            [&](storage::StreamId stream) { static_cast<void>(copy->rows(stream, {}, look)); }));
      }
    }
    if (rows_with_name > 0) {
      town_.record().violate("P4", directory.name(),
                             fmt::format("has an erased name in {} rows", rows_with_name));
    }
  }

  void check_lists(SimNode& directory, const AccountId& erased) {
    std::vector<std::string> actions;
    for (auto next = std::optional(directory::ListChanges{}); next;) {
      const auto page = question<directory::ChangesListed>(directory, *next);
      for (const auto& [change, name] : page ? page->changes : decltype(page->changes){}) {
        // A repeated record is shown once, by its id.
        if (change.author.user == "olga" &&
            (change.id.is_zero() || !std::ranges::contains(actions, change.action))) {
          actions.push_back(change.action);
        }
      }
      next = page ? page->next : std::nullopt;
    }
    if (actions != std::vector<std::string>{"admit", "quota", "suspend", "erase"}) {
      town_.record().violate("P1", directory.name(),
                             fmt::format("has the history: {}", fmt::join(actions, ", ")));
    }
    const auto bucket = directory::bucket_of(erased.view());
    const auto page =
        question<directory::SubscribersListed>(directory, directory::ListSubscribers{bucket});
    if (!page ||
        std::ranges::contains(page->subscribers, erased, &directory::Subscriber::account)) {
      town_.record().violate("P4", directory.name(), "lists an erased account");
    }
  }

  Town& town_;
  Random random_;
  const Household& household_;
  std::vector<SimNode*> directories_;
};

}  // namespace

void try_support(Town& town) {
  SupportTrial(town).run();
}

}  // namespace hearth::sim
