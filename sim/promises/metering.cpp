// P9: what an account is charged is what the kernels of super-peers took for the receivers of its
// homes' streams, once, but for one interval a crash.

#include "actors/directory/usage_book.hpp"
#include "actors/relay/relay_machine.hpp"
#include "messages/directory/group_map.hpp"
#include "sim/promises/checkers.hpp"
#include "sim/promises/group_copy.hpp"

#include <algorithm>
#include <deque>
#include <fmt/format.h>
#include <map>
#include <optional>
#include <utility>

namespace hearth::sim {

namespace {

/// The interval of 5 s, a second for the log, and one for what is sampled every second.
constexpr std::size_t interval_s = 7;
/// Bills are told every half minute, and soon again where one was not taken.
constexpr std::size_t counted_within_s = 60;
/// A small bill waits for 15 minutes.
constexpr std::size_t small_counted_within_s = 16 * counted_within_s;

/// By the home's machine.
using MovedByHome = std::map<HostId, Moved>;

void add_moved(const Moved& more, Moved& to) {
  to.to_client += more.to_client;
  to.to_home += more.to_home;
}

Moved moved_at(const MovedByHome& all, HostId home) {
  const auto found = all.find(home);
  return found == all.end() ? Moved{} : found->second;
}

/// What is left of `all` without `lost`, which may be more.
Moved without(const Moved& lost, const Moved& all) {
  return {all.to_client - std::min(lost.to_client, all.to_client),
          all.to_home - std::min(lost.to_home, all.to_home)};
}

class Metering final : public Checker {
 public:
  explicit Metering(Scene& scene) : Checker(scene) {
    for (auto* node : scene.world().nodes(drill::Role::super_peer)) {
      books_.push_back({node, node->id(), 0, {MovedByHome{}}, {}, {}, {}});
    }
  }
  [[nodiscard]] std::string_view promise() const override { return "P9"; }

  void second_passed() override {
    for (auto& book : books_) {
      const auto moved = moved_by(book);
      const bool is_another = std::exchange(book.id, book.node->id()) != book.node->id();
      const bool has_crashed = book.lives != book.node->lives() || !book.node->up();
      book.lives = book.node->lives();
      if (is_another || is_struck(book)) {
        book.lost = moved;  // what it has not told by now nobody hears any more
      } else if (has_crashed) {
        add_interval(moved, book);
      }
      if (is_another || has_crashed) {
        book.samples.assign(interval_s, moved);
      }
      if (is_another || has_crashed || is_struck(book)) {
        book.due.clear();
        book.small_due.clear();
      }
      book.had_told_all = has_told_all(book);
      book.samples.push_back(moved);
      if (book.samples.size() > interval_s) {
        book.samples.pop_front();
      }
    }
    if (!scene_.healed_at) {
      healed_for_s_ = 0;
    } else if (const auto healed_for_s = healed_for_s_++; healed_for_s % counted_within_s == 0) {
      look_for_late_bills(&Book::due, limits::small_bill_bytes, "a minute");
      if (healed_for_s % small_counted_within_s == 0) {
        look_for_late_bills(&Book::small_due, 0, "16 minutes");
      }
    }
  }

  /// Beyond what is promised groups may have forgotten what they knew.
  void finished() override {
    for (auto& book : books_) {
      book.for_clients = moved_by(book);
      book.for_browsers = moved_by(book, true);
    }
    // A group answers once its log is durable, and writes the rows that are read here just after.
    const bool is_all = std::all_of(books_.begin(), books_.end(), [this](const auto& book) {
      return book.had_told_all && has_told_all(book);
    });
    for_all_charged(
        [&](const auto& household, const Moved& charged) { judge(household, charged, is_all); });
  }

 private:
  struct Book {
    SimNode* node = nullptr;
    NodeId id;  ///< Another one begins with an empty disk.
    std::uint64_t lives = 0;
    std::deque<MovedByHome> samples;  ///< One a second, the oldest first; at least one.
    MovedByHome lost;                 ///< At most, for good.
    MovedByHome due;                  ///< Of this life: told by the next look for late bills.
    MovedByHome small_due;            ///< Likewise, for the look that lets no byte wait.
    MovedByHome for_clients = {};     ///< At the end of the run, and so is the next.
    MovedByHome for_browsers = {};
    bool had_told_all = false;  ///< At the last sample.
  };

  template <class Visit>
  void for_all_charged(const Visit& visit) {
    if (scene_.tolerance == drill::Tolerance::beyond) {
      return;
    }
    for (const auto& household : scene_.world().households()) {
      if (scene_.is_closing_asked(household.founder)) {
        continue;  // what it has used is erased with it
      }
      const auto account = scene_.shares.account_of(household.founder);
      if (const auto charged = account ? charged_to(*account) : std::nullopt) {
        visit(household, *charged);
      }
    }
  }

  /// A super-peer that starts again tells all its bills, so that who waits for an answer for ever
  /// is only seen while it runs on. Each super-peer may hold back `may_wait` bytes.
  void look_for_late_bills(MovedByHome Book::*owed, std::uint64_t may_wait, std::string_view age) {
    if (healed_for_s_ > 1) {
      for_all_charged([&](const Household& household, const Moved& charged) {
        Moved due;
        for (const auto* home : household.homes) {
          for (const auto& book : books_) {
            add_moved(without({may_wait, may_wait}, moved_at(book.*owed, home->host())), due);
          }
        }
        if (charged.to_client < due.to_client || charged.to_home < due.to_home) {
          violate("accounts", fmt::format("{} is charged {} and {} bytes, and owed {} and {} "
                                          "{} ago",
                                          household.account, charged.to_client, charged.to_home,
                                          due.to_client, due.to_home, age));
        }
      });
    }
    for (auto& book : books_) {
      book.*owed = moved_by(book);
      for (auto& [home, bytes] : book.*owed) {
        bytes = without(moved_at(book.lost, home), bytes);
      }
    }
  }

  /// For clients, or else for browsers through the edge.
  MovedByHome moved_by(const Book& book, bool for_browsers = false) {
    std::set<HostId> edges;
    for (const auto* node : scene_.world().nodes(drill::Role::edge)) {
      edges.insert(node->host());
    }
    MovedByHome all;
    for (const auto& [parties, moved] : book.node->moved()) {
      if (edges.contains(parties.first) == for_browsers) {
        add_moved(moved, all[parties.second]);
      }
    }
    return all;
  }

  /// It crashed since the last look: what was moved in the interval before may be lost.
  static void add_interval(const MovedByHome& moved, Book& book) {
    for (const auto& [home, bytes] : moved) {
      const auto before = moved_at(book.samples.front(), home);
      add_moved({bytes.to_client - before.to_client, bytes.to_home - before.to_home},
                book.lost[home]);
    }
  }

  [[nodiscard]] bool is_struck(const Book& book) {
    return scene_.world().struck().contains(book.node);
  }

  /// Nothing is on its way from there to an account's group.
  [[nodiscard]] bool has_told_all(const Book& book) {
    const auto* relay = book.node->machine<relay::RelayMachine>();
    return is_struck(book) || (relay != nullptr && relay->counts().bills == 0);
  }

  /// Nothing: its group cannot be read, which is for the checker of error lines.
  std::optional<Moved> charged_to(const AccountId& account) {
    const auto map = directory::founding_map(scene_.world().groups());
    const auto copy =
        newest_copy(scene_.world(), map.group_of(directory::bucket_of(account.view())));
    const auto usage = copy ? directory::UsageBook::read(*copy, account)
                            : Result<directory::AccountUsage>(Error{});
    if (!usage) {
      return std::nullopt;
    }
    Moved charged;
    for (const auto& month : usage.value().months) {
      add_moved({month.bytes.to_clients, month.bytes.to_homes}, charged);
    }
    return charged;
  }

  void judge(const Household& household, const Moved& charged, bool is_all) {
    Moved moved;
    Moved due;
    Moved lost;
    for (const auto* home : household.homes) {
      for (const auto& book : books_) {
        add_moved(moved_at(book.for_clients, home->host()), moved);
        if (scene_.homes_with_logins.contains(home->id())) {  // A connection may end unvouched.
          add_moved(moved_at(book.for_browsers, home->host()), moved);
        }
        add_moved(moved_at(book.samples.front(), home->host()), due);
        add_moved(moved_at(book.lost, home->host()), lost);
      }
    }
    const auto least = is_all ? without(lost, due) : Moved{};
    compare(household, "to clients", charged.to_client, least.to_client, moved.to_client);
    compare(household, "to homes", charged.to_home, least.to_home, moved.to_home);
  }

  void compare(const Household& household, std::string_view direction, std::uint64_t charged,
               std::uint64_t least, std::uint64_t most) {
    if (charged < least || charged > most) {
      violate("accounts", fmt::format("{} is charged {} bytes {}, and owes {} to {}",
                                      household.account, charged, direction, least, most));
    }
  }

  std::vector<Book> books_;
  std::size_t healed_for_s_ = 0;
};

}  // namespace

std::unique_ptr<Checker> metering_checker(Scene& scene) {
  return std::make_unique<Metering>(scene);
}

}  // namespace hearth::sim
