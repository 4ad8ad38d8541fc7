#include "sim/run/idle_workload.hpp"

#include <chrono>

namespace hearth::sim {

std::vector<std::string> idle_workload(const drill::Drill& drill, const Counters& before,
                                       const Counters& after) {
  constexpr double expected_min = 15;  // Chance then gives none in one run of three million.
  constexpr double share_changes_per_grant = 8;
  const auto& workload = drill.workload;
  const auto seconds = std::chrono::duration<double>(duration_of(drill)).count();
  const auto is_certain = [seconds](double rate) { return rate * seconds >= expected_min; };
  const auto count = [](const Counters& counters, const char* name) {
    const auto found = counters.find(name);
    return found == counters.end() ? 0 : found->second;
  };
  const struct {
    const char* key;
    bool is_expected;
    const char* counter;
  } parts[] = {
      {"streams", workload.streams > 0 && is_certain(1), "first byte"},
      {"browse_per_s", is_certain(workload.browse_per_s), "page"},
      {"commands_per_s", is_certain(workload.commands_per_s), "done"},
      {"profile_changes_per_s", is_certain(workload.profile_changes_per_s), "done"},
      {"share_changes_per_s", is_certain(workload.share_changes_per_s / share_changes_per_grant),
       "shared page"},
      {"films", workload.films > 0 && is_certain(1), "first byte"},
      {"grant_changes_per_s", is_certain(workload.grant_changes_per_s / 4), "grants used"},
      {"visits", workload.visits > 0 && is_certain(0.25), "requests in visits"},
      {"screens", workload.screens > 0 && is_certain(0.25), "requests of screens"},
      {"browsers_per_s", is_certain(workload.browsers_per_s), "browsers served"},
      {"rescans_per_s", is_certain(workload.rescans_per_s), "rescans"},
      {"revocations", workload.revocations > 0, "revocations"},
      {"closings", workload.closings > 0, "closings"},
  };
  std::vector<std::string> idle;
  for (const auto& part : parts) {
    if (part.is_expected && count(after, part.counter) == count(before, part.counter)) {
      idle.emplace_back(part.key);
    }
  }
  return idle;
}

}  // namespace hearth::sim
