#include "messages/base/invariant.hpp"

#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <mutex>
#include <optional>
#include <set>
#include <utility>

namespace hearth {
namespace {

struct InvariantState {
  std::atomic<bool> are_fatal = false;
  std::atomic<std::uint64_t> broken = 0;
  std::mutex mutex;  ///< For the members below.
  std::optional<std::uint64_t> seed;
  void (*log)(const std::string&) = nullptr;
  std::set<std::pair<const char*, int>> logged;
};

InvariantState& invariant_state() {
  static InvariantState state;
  return state;
}

}  // namespace

void set_invariants_fatal(bool are_fatal) {
  invariant_state().are_fatal = are_fatal;
}

bool are_invariants_fatal() {
  return invariant_state().are_fatal;
}

void set_invariant_seed(std::uint64_t seed) {
  const std::lock_guard lock(invariant_state().mutex);
  invariant_state().seed = seed;
}

void set_invariant_log(void (*log)(const std::string& message)) {
  const std::lock_guard lock(invariant_state().mutex);
  invariant_state().log = log;
}

std::uint64_t broken_invariants() {
  return invariant_state().broken;
}

void invariant_broken(const char* condition, const char* file, int line) {
  auto& state = invariant_state();
  ++state.broken;
  const std::lock_guard lock(state.mutex);
  if (!state.logged.emplace(file, line).second && !state.are_fatal) {
    return;
  }
  const auto message = "broken invariant at " + std::string(file) + ':' + std::to_string(line) +
                       (state.seed ? " on seed " + std::to_string(*state.seed) : "") + ": " +
                       condition;
  if (state.log != nullptr) {
    state.log(message);
  } else {
    std::fprintf(stderr, "hearth: %s\n", message.c_str());
  }
  if (state.are_fatal) {
    std::abort();
  }
}

}  // namespace hearth
