#include "nodes/home/renderer/start_watch.hpp"

namespace hearth::renderer {

namespace {

/// The CLI waits 30 s for an answer.
constexpr Millis command_patience{25'000};

}  // namespace

Done StartWatch::hold(const Done& done) {
  const auto number = ++count_;
  waiters_[number] = {
      done, loop_.after(command_patience, [this, number] { answer(number, overdue_()); })};
  return [this, number](const Result<void>& accepted) {
    if (!accepted) {
      answer(number, accepted);
    } else if (const auto found = waiters_.find(number); found != waiters_.end()) {
      found->second.is_accepted = true;
    }
  };
}

void StartWatch::settle(const Result<void>& outcome) {
  for (auto at = waiters_.begin(); at != waiters_.end();) {
    const auto& [number, waiter] = *at++;
    if (waiter.is_accepted) {
      answer(number, outcome);
    }
  }
}

void StartWatch::answer(std::uint64_t number, const Result<void>& outcome) {
  if (const auto entry = waiters_.extract(number)) {
    entry.mapped().done(outcome);
  }
}

}  // namespace hearth::renderer
