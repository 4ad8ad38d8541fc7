#include "messages/base/invariant.hpp"

#include <array>
#include <atomic>
#include <cstdio>
#include <cstdlib>

namespace hearth {
namespace {

struct InvariantState {
  std::atomic<bool> are_fatal = false;
  std::atomic<std::uint64_t> broken = 0;
  std::atomic<bool> has_seed = false;
  std::atomic<std::uint64_t> seed = 0;
  std::atomic<void (*)(const std::string&)> log = nullptr;
  /// The conditions that were logged, by the address of their text. There are fewer assertions.
  std::array<std::atomic<const char*>, 256> logged{};

  [[nodiscard]] bool is_first_failure(const char* condition) {
    for (auto& slot : logged) {
      if (const char* seen = nullptr;
          slot.compare_exchange_strong(seen, condition) || seen == condition) {
        return seen == nullptr;
      }
    }
    return false;
  }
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
  invariant_state().seed = seed;
  invariant_state().has_seed = true;
}

void set_invariant_log(void (*log)(const std::string& message)) {
  invariant_state().log = log;
}

std::uint64_t broken_invariants() {
  return invariant_state().broken;
}

void invariant_broken(const char* condition, const char* file, int line) {
  auto& state = invariant_state();
  ++state.broken;
  if (!state.is_first_failure(condition) && !state.are_fatal) {
    return;
  }
  const auto message = "broken invariant at " + std::string(file) + ':' + std::to_string(line) +
                       (state.has_seed ? " on seed " + std::to_string(state.seed.load()) : "") +
                       ": " + condition;
  if (const auto log = state.log.load(); log != nullptr) {
    log(message);
  } else {
    std::fprintf(stderr, "hearth: %s\n", message.c_str());
  }
  if (state.are_fatal) {
    std::abort();
  }
}

}  // namespace hearth
