#pragma once

#include "actors/home/home_ports.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

namespace hearth::home {

/// Dormancy decides when an unused home stops polling directories for its account's history. From
/// `doze` on, it may miss revocations and must admit nobody. After `wake`, requests are held until
/// a directory has answered, or for `wait_max`; then the home acts as in a service outage. It
/// stores nothing. See docs/dev/decisions/0040-an-unused-home-is-dormant.md.
class Dormancy {
 public:
  using Request = std::variant<Delivered, LocalQuestion, LocateStream>;

  static constexpr Millis unused_after{60'000};
  static constexpr Millis wait_max{3000};
  /// How long an unused home keeps polling for an expected account change to reach all replicas.
  static constexpr Millis news_within{20'000};
  static constexpr std::size_t held_max = 1024;

  void use(Instant now) { used_at_ = now; }
  [[nodiscard]] bool is_unused(Instant now) const { return now - used_at_ >= unused_after; }
  /// Keeps an unused home polling, because its account may change soon or have changed unnoticed.
  void expect_news(Instant now) {
    must_hear_after_ = now + news_within;
    is_in_step_ = false;
  }
  /// Call it when a directory has sent all events of the home's account.
  void heard(Instant now) {
    is_fresh_ = true;
    is_in_step_ = now >= must_hear_after_;
  }

  [[nodiscard]] bool may_doze(Instant now) const {
    return state_ == State::awake && is_unused(now) && is_in_step_;
  }
  void doze(WallTime wall = {}) {
    state_ = State::dormant;
    dozed_at_ = wall;
  }
  /// When the home became dormant, by the wall clock, which also runs during a suspend.
  [[nodiscard]] WallTime dozed_at() const { return dozed_at_; }
  void wake(Instant now) {
    state_ = State::waking;
    wait_ends_ = now + wait_max;
    is_fresh_ = false;
    is_in_step_ = false;
  }
  [[nodiscard]] Instant woke_at() const { return wait_ends_ - wait_max; }
  [[nodiscard]] bool is_dormant() const { return state_ == State::dormant; }
  [[nodiscard]] bool is_waking() const { return state_ == State::waking; }
  [[nodiscard]] bool is_stale() const { return state_ != State::awake; }

  /// Queues `input` while the home is waking. Returns false if it must be answered now.
  template <class Input>
  [[nodiscard]] bool hold(const Input& input) {
    const bool holds = is_waking() && held_.size() < held_max;
    if (holds) {
      held_.emplace_back(input);
    }
    return holds;
  }
  /// Ends the waking state once the owner's and guests' account histories are up to date, or after
  /// `wait_max`. It then returns the held requests, oldest first, and at any other time nothing.
  [[nodiscard]] std::optional<std::vector<Request>> release(bool are_guests_known, Instant now) {
    if (!is_waking() || (now < wait_ends_ && !(is_fresh_ && are_guests_known))) {
      return std::nullopt;
    }
    state_ = State::awake;
    return std::exchange(held_, {});
  }

 private:
  enum class State : std::uint8_t { awake, dormant, waking };

  State state_ = State::awake;
  Instant used_at_{};
  Instant must_hear_after_{};
  Instant wait_ends_{};
  WallTime dozed_at_{};
  bool is_fresh_ = false;    ///< A directory has answered since `wake`.
  bool is_in_step_ = false;  ///< The account is up to date, and later changes will be announced.
  std::vector<Request> held_;
};

}  // namespace hearth::home
