#pragma once
// How often somebody may guess a secret that is short, or do what costs others. In memory of the
// directory that leads, or was asked: another one begins to count anew.

#include "messages/base/types.hpp"

#include <algorithm>
#include <cstddef>
#include <map>

namespace hearth::directory {

/// Counts wrong guesses by whoever made them, within windows that begin with the first. Pure.
template <class Key>
class GuessLimit {
 public:
  static constexpr std::chrono::minutes window{10};
  static constexpr std::size_t guessers_max = 10'000;

  explicit GuessLimit(std::size_t wrong_max) : wrong_max_(wrong_max) {}

  /// False: too many were wrong. Whoever cannot be counted, because so many guess, may not guess.
  [[nodiscard]] bool may_guess(const Key& who, Instant now) const {
    const auto found = wrong_.find(who);
    if (found == wrong_.end() || is_over(found->second, now)) {
      return found != wrong_.end() || wrong_.size() < guessers_max;
    }
    return found->second.count < wrong_max_;
  }

  [[nodiscard]] bool is_counted(const Key& who, Instant now) const {
    const auto found = wrong_.find(who);
    return found != wrong_.end() && !is_over(found->second, now);
  }

  void was_wrong(const Key& who, Instant now) {
    auto& wrong = wrong_[who];
    if (wrong.count == 0 || is_over(wrong, now)) {
      wrong = {0, now};
      none_over_before_ = std::min(none_over_before_, now + window);
    }
    ++wrong.count;
  }

  /// Takes back one `was_wrong` that was counted before the outcome was known.
  void refund(const Key& who) {
    if (const auto found = wrong_.find(who); found != wrong_.end() && --found->second.count == 0) {
      wrong_.erase(found);
    }
  }

  /// Cheap while nothing is over, however many are counted.
  void expire(Instant now) {
    if (now < none_over_before_) {
      return;
    }
    std::erase_if(wrong_, [&](const auto& entry) { return is_over(entry.second, now); });
    none_over_before_ = Instant::max();
    for (const auto& [who, wrong] : wrong_) {
      none_over_before_ = std::min(none_over_before_, wrong.since + window);
    }
  }

  [[nodiscard]] bool is_idle() const { return wrong_.empty(); }

 private:
  struct Wrong {
    std::size_t count = 0;
    Instant since{};
  };
  [[nodiscard]] static bool is_over(const Wrong& wrong, Instant now) {
    return now - wrong.since >= window;
  }

  std::size_t wrong_max_;
  std::map<Key, Wrong> wrong_;
  Instant none_over_before_ = Instant::max();
};

}  // namespace hearth::directory
