#include "nodes/home/scan/scan_ledger.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/limits.hpp"
#include "messages/home/item_details.hpp"
#include "nodes/home/scan/probe_answer.hpp"
#include "nodes/home/scan/skip_rules.hpp"

#include <algorithm>
#include <set>
#include <utility>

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
  std::erase_if(hidden, is_reached);
  std::erase_if(problems, is_reached);
  std::erase_if(details, is_reached);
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
      if (const auto detail = details.find(path); detail != details.end()) {
        finished.problems.back().detail =
            clean_text(display_name(detail->second), playlist_comment_bytes_max);
      }
    }
  }
  finished.problems_left_out = problems.size() - finished.problems.size();
  for (const auto& [path, names] : passed_over) {
    counts["not_media"] += names.not_media;
    counts["system"] += names.system;
    counts["subtitle"] += names.subtitle;
  }
  for (const auto& [path, place] : hidden) {
    ++counts[place.reason];
  }
  for (const auto& [reason, count] : counts) {
    if (count != 0) {
      finished.skipped.push_back({std::string(reason), count});
    }
  }
}

void ScanLedger::name_hidden(const std::string& folder, ScanFinished& finished) const {
  constexpr std::size_t named_max = 100;  // An answer must keep its room for damaged files.
  const auto problems_max = std::min(finished.problems.size() + named_max, scan_problems_max);
  std::set<std::pair<std::string_view, std::string_view>> sampled;
  for (const bool takes_folders : {true, false}) {
    for (const auto& [path, place] : hidden) {
      if (finished.problems.size() < problems_max && place.reason != own_exclusion &&
          place.is_folder == takes_folders &&
          (place.is_folder || sampled.emplace(split_path(path).first, place.reason).second)) {
        const auto whole = join_path(folder, path).substr(0, limits::path_bytes_max);
        finished.problems.push_back({Bytes(whole.begin(), whole.end()), std::string(place.reason)});
      }
    }
  }
}

}  // namespace hearth::home
