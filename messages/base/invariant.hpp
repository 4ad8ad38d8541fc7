#pragma once
// Assertions that a server survives. `HEARTH_CHECK` aborts in every build, so a request that broke
// it would kill each new leader in turn. Tests and packages share one build, so the mode of these
// is chosen at run time. All functions may be called from any thread.

#include <cstdint>
#include <string>

namespace hearth {

/// From now on a broken invariant aborts, and tables are walked. It is for tests, fuzzers and the
/// simulator. Otherwise each place is logged once, and every failure is counted.
void set_invariants_fatal(bool are_fatal = true);
[[nodiscard]] bool are_invariants_fatal();
/// The message of a failure names this seed from now on.
void set_invariant_seed(std::uint64_t seed);
/// `log` gets the messages in place of stderr. It must not break an invariant itself.
void set_invariant_log(void (*log)(const std::string& message));
/// Counts the failures since the start of the process.
[[nodiscard]] std::uint64_t broken_invariants();

void invariant_broken(const char* condition, const char* file, int line);

inline bool check_invariant(bool holds, const char* condition, const char* file, int line) {
  if (!holds) [[unlikely]] {
    invariant_broken(condition, file, line);
  }
  return holds;
}

}  // namespace hearth

/// Returns whether the condition holds. A step that would otherwise store, bill or acknowledge
/// wrong data tests the result, and is refused.
#define HEARTH_INVARIANT(...) \
  ::hearth::check_invariant((__VA_ARGS__), #__VA_ARGS__, __FILE__, __LINE__)

/// For a condition that walks a table. Production never evaluates it.
#define HEARTH_SLOW_INVARIANT(...)                                                            \
  ::hearth::check_invariant(!::hearth::are_invariants_fatal() || (__VA_ARGS__), #__VA_ARGS__, \
                            __FILE__, __LINE__)
