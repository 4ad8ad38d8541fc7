#pragma once

#include "actors/library/catalogue/scan_ports.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace hearth::home {

/// How many names in one folder were passed over without being a problem.
struct PassedOver {
  std::uint32_t not_media = 0;
  std::uint32_t system = 0;
  std::uint32_t subtitle = 0;
  friend bool operator==(const PassedOver&, const PassedOver&) = default;
};

/// A file or folder that the owner has excluded, or that another program hides.
struct HiddenPlace {
  std::string_view reason;  ///< A string literal.
  bool is_folder = false;
};

using HiddenPlaces = std::map<std::string, HiddenPlace>;

/// ScanLedger is what the scanner remembers of one media folder between runs, so that a run over
/// a part can report on the whole. Its keys are paths in the media folder.
struct ScanLedger {
  std::map<std::string, PassedOver> passed_over;
  HiddenPlaces hidden;
  std::map<std::string, std::string_view> problems;  ///< The reasons are string literals.
  std::map<std::string, std::string> details;        ///< The cause and remedy of some problems.
  std::map<std::string, std::string> link_targets;   ///< Of the symlinks that are followed.
  /// The ctime of each file that crashed or hung a prober. Only a requested scan tries it again.
  std::map<std::string, std::int64_t> fatal;
  std::map<std::string, int> stalls;  ///< How often in a row a prober stalled on each file.
  PathSet logged;  ///< The absolute paths of the problems that the log has named.

  /// Returns the problem of a file that cost a prober. A stall leaves it "unreadable", which the
  /// scanner tries again by itself. The third stall, like any other cause, is `fatal`.
  [[nodiscard]] std::string_view note_lost_prober(const std::string& path, std::int64_t ctime_ns,
                                                  bool has_stalled);
  /// Forgets what the run is about to find out again.
  void forget(const StartScan& order);
  void report(const std::string& folder, ScanFinished& finished) const;
  /// Adds to the problems each folder that another program hides, and one file of any other folder.
  void name_hidden(const std::string& folder, ScanFinished& finished) const;
};

}  // namespace hearth::home
