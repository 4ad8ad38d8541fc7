#include "nodes/home/scan/scan_report.hpp"

#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/json_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <string>
#include <utility>

namespace hearth::home {

void draw_scan_bar(std::uint64_t done, std::uint64_t total, bool is_last) {
  constexpr std::uint64_t width = 30;
  const auto full = std::min(width, done * width / std::max<std::uint64_t>(total, 1));
  write_stderr(fmt::format("\r\x1b[Kscanning [{:#<{}}{:-<{}}] {} of {} files{}", "", full, "",
                           width - full, done, total, is_last ? '\n' : '\r'));
}

void log_scan_problems(const ScanFinished& finished, PathSet& logged) {
  const auto before = std::exchange(logged, {});
  for (const auto& problem : finished.problems) {
    if (!before.contains(*logged.emplace(problem.path.begin(), problem.path.end()).first)) {
      logs::warning("scan.rejected", "a file was left out of the library",
                    {{"path", path_text(problem.path)}, {"reason", problem.reason}});
    }
  }
}

}  // namespace hearth::home
