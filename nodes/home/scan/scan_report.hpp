#pragma once
// What people see of a run: a bar on a terminal, and a log line for every file that was left out.

#include "actors/library/catalogue/scan_ports.hpp"

#include <cstdint>

namespace hearth::home {

/// Draws the bar and returns the cursor to the start of the line, so that a log line, which is
/// always longer, replaces the bar. The last bar of a run gets a line of its own.
void draw_scan_bar(std::uint64_t done, std::uint64_t total, bool is_last);

/// Logs the problems that are not in `logged`, which then holds those of `finished`.
void log_scan_problems(const ScanFinished& finished, PathSet& logged);

}  // namespace hearth::home
