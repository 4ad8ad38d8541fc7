#include "nodes/home/scan/scan_ledger.hpp"

#include "messages/base/limits.hpp"

namespace hearth::home {

std::string_view ScanLedger::note_lost_prober(const std::string& path, std::int64_t ctime_ns,
                                              bool has_stalled) {
  constexpr int stalls_max = 3;
  if (has_stalled && ++stalls[path] < stalls_max) {
    return "unreadable";
  }
  stalls.erase(path);
  fatal[path] = ctime_ns;
  return "broken";
}

void ScanLedger::forget(const StartScan& order) {
  const auto is_reached = [&](const auto& entry) { return order.scope.reaches(entry.first); };
  std::erase_if(passed_over, is_reached);
  std::erase_if(problems, is_reached);
  std::erase_if(link_targets, is_reached);
  if (order.is_requested) {
    fatal.clear();
    stalls.clear();
    logged.clear();
  }
}

void ScanLedger::report(const std::string& folder, ScanFinished& finished) const {
  std::map<std::string_view, std::uint64_t> counts;
  for (const auto& [path, reason] : problems) {
    ++counts[reason];
    if (finished.problems.size() < scan_problems_max) {
      const auto whole = join_path(folder, path).substr(0, limits::path_bytes_max);
      finished.problems.push_back({Bytes(whole.begin(), whole.end()), std::string(reason)});
    }
  }
  finished.problems_left_out = problems.size() - finished.problems.size();
  for (const auto& [path, names] : passed_over) {
    counts["not_media"] += names.not_media;
    counts["system"] += names.system;
    counts["ignored"] += names.ignored;
    counts["subtitle"] += names.subtitle;
  }
  for (const auto& [reason, count] : counts) {
    if (count != 0) {
      finished.skipped.push_back({std::string(reason), count});
    }
  }
}

}  // namespace hearth::home
