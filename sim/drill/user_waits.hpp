#pragma once

#include "messages/base/types.hpp"

#include <array>
#include <compare>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace hearth::drill {

/// Wait identifies something that a user waits for.
struct Wait {
  /// An `opening` lasts until the player starts, a `gap` until the next byte of an open stream.
  /// With `edge`, a phone or a screen waits for its home's answer.
  enum class Kind : std::uint8_t { page, command, opening, gap, edge };

  Kind kind = Kind::page;
  std::uint64_t client = 0;   ///< The user, numbered as `UserWaits` says.
  std::uint64_t subject = 0;  ///< The number of the home, of the command or of the stream.

  friend auto operator<=>(const Wait&, const Wait&) = default;
};

/// The kinds of users, in the order of their numbers.
inline constexpr std::array<std::string_view, 3> user_kinds{"client", "screen", "phone"};

struct UserCount {
  std::uint64_t affected = 0;
  std::uint64_t total = 0;

  friend bool operator==(const UserCount&, const UserCount&) = default;
};

/// NamedWait says who waited, for what, and from when.
struct NamedWait {
  std::string user;
  Wait::Kind kind = Wait::Kind::page;
  std::optional<std::string> home;  ///< Known for pages and edges, in simulated runs.
  Millis since{0};                  ///< In the drill's time.

  friend bool operator==(const NamedWait&, const NamedWait&) = default;
};

/// Period is a stretch of the drill's time.
struct Period {
  Millis begin{0};
  Millis end{0};

  [[nodiscard]] Millis length() const { return end - begin; }
  friend bool operator==(const Period&, const Period&) = default;
};

/// BadMoment is an unbroken time in which somebody was served badly.
struct BadMoment {
  Period period;
  NamedWait last;  ///< Of the waits that overlap in it, the one that ended last.

  friend bool operator==(const BadMoment&, const BadMoment&) = default;
};

/// Users sums up what a run did to its clients, phones and screens, from the first fault on.
struct Users {
  std::uint64_t affected = 0;  ///< A request failed or passed its deadline, or a player ran short.
  std::uint64_t total = 0;
  std::uint64_t unserved = 0;  ///< Of the affected, those who still waited when the run ended.
  Millis longest_wait{0};      ///< Of anybody, affected or not.
  std::optional<Millis> median_wait = {};  ///< Of the affected users' longest waits.
  /// In the order of `user_kinds`. All are 0 in the reports of earlier releases.
  std::array<UserCount, user_kinds.size()> by_kind = {};
  std::optional<NamedWait> longest = {};
  /// The total time in which anybody waited past a deadline or after a failure, or ran short.
  /// Nothing in the reports of earlier releases.
  std::optional<Millis> served_badly = {};
  std::vector<Period> bad_times = {};  ///< In order. A run's outcome joins those that lie close.
  std::vector<BadMoment> bad_moments = {};  ///< The same times, which stay apart.

  friend bool operator==(const Users&, const Users&) = default;
};

/// UserWaits keeps each user's longest wait. A failure does not end a wait: that lasts until
/// `served` or `excuse`. Nothing counts before `count_from`. It is not thread-safe.
class UserWaits final {
 public:
  /// Users are numbered clients first, then screens, then phones. A phone makes one request, so
  /// its wait after a failure ends when the same home serves any phone.
  static constexpr std::uint64_t first_screen = std::uint64_t{1} << 32U;
  static constexpr std::uint64_t first_phone = std::uint64_t{2} << 32U;
  /// In place of a home's number: any success ends the user's wait.
  static constexpr std::uint64_t any_home = ~std::uint64_t{0};

  struct Span {
    Instant since;
    Instant until;
  };

  /// Returns the name of the client or home that has this number.
  using NodeNames = std::function<std::string(std::uint64_t)>;

  /// Forgets all. Time before `from`, which may lie ahead, is no part of any wait.
  void count_from(Instant from);
  /// Time before `now` does not count towards the waits in progress.
  void restart(Instant now);
  /// The drill's time stood still while the clock leapt by that much.
  void leapt(Millis by);
  /// Counts a user who may never ask for anything.
  void add(std::uint64_t user) { users_.try_emplace(user); }

  /// The user is affected if the wait exceeds `deadline`.
  void waited(const Wait& wait, Span span, Millis deadline);
  /// The same for a wait that is not over when the run ends.
  void still_waits(const Wait& wait, Span span, Millis deadline);
  /// The user is affected, however short the wait was.
  void suffered(const Wait& wait, Span span) { waited(wait, span, Millis::min()); }

  void failed(const Wait& wait, std::uint64_t home, Span span);
  void served(std::uint64_t user, std::uint64_t home, Instant at);
  /// The user died or lost the right to be served, and no longer waits after any failure.
  void excuse(std::uint64_t user, std::uint64_t home = any_home);
  /// Whether the user waits for that home after a failure.
  [[nodiscard]] bool awaits(std::uint64_t user, std::uint64_t home) const;

  [[nodiscard]] bool do_browsers_wait() const {
    return failed_.lower_bound({first_screen, 0}) != failed_.end();
  }

  /// Adds what another meter saw of the same users.
  void merge(const UserWaits& other);
  /// The drill's time counts from `zero`. Without `names`, clients go by their numbers.
  [[nodiscard]] Users sum(Instant now, Instant zero, const NodeNames& names = {}) const;

 private:
  struct User {
    Millis longest_wait{0};
    bool is_affected = false;
    bool is_unserved = false;
  };
  struct Begun {
    Wait wait;
    Instant since;
  };
  struct BadTime {
    Instant until;
    Begun last;
  };
  using Request = std::pair<std::uint64_t, std::uint64_t>;  ///< A user, or all phones, and a home.

  [[nodiscard]] static Request request_of(std::uint64_t user, std::uint64_t home);

  void add_bad_time(Instant since, BadTime time);

  Instant from_ = Instant::max();
  std::map<std::uint64_t, User> users_;
  std::map<Request, std::map<std::uint64_t, Begun>> failed_;  ///< The waits, by their users.
  std::map<Instant, BadTime> bad_times_;  ///< By their beginnings. None overlap.
  Begun longest_;
  Millis longest_wait_{0};
};

}  // namespace hearth::drill
