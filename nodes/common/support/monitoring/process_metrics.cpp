#include "nodes/common/support/monitoring/process_metrics.hpp"

#include "messages/base/invariant.hpp"
#include "nodes/common/support/program/descriptors.hpp"

#include <ctime>
#include <filesystem>
#include <fstream>
#include <optional>
#include <sstream>
#include <string>
#include <sys/stat.h>
#include <unistd.h>

namespace hearth {
namespace {

double clock_seconds(clockid_t clock) {
  timespec time{};
  ::clock_gettime(clock, &time);
  return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) / 1e9;
}

std::optional<double> resident_bytes() {
  std::ifstream statm("/proc/self/statm");
  double mapped_pages = 0;
  double resident_pages = 0;
  if (!(statm >> mapped_pages >> resident_pages)) {
    return std::nullopt;
  }
  return resident_pages * static_cast<double>(::sysconf(_SC_PAGESIZE));
}

std::optional<double> open_descriptors() {
  // Since Linux 6.2 the folder's size is the count, which saves listing thousands of entries.
  struct stat folder {};
  if (::stat("/proc/self/fd", &folder) == 0 && folder.st_size > 0) {
    return static_cast<double>(folder.st_size);
  }
  std::error_code error;
  double count = -1;  // The listing has a descriptor of its own.
  for (std::filesystem::directory_iterator entry("/proc/self/fd", error), end;
       !error && entry != end; entry.increment(error)) {
    ++count;
  }
  return error ? std::nullopt : std::optional(count);
}

/// Field 22 of /proc/self/stat counts clock ticks since boot. The name in field 2 may have spaces.
std::optional<double> start_unix_seconds() {
  std::ifstream file("/proc/self/stat");
  std::string line;
  std::getline(file, line);
  std::istringstream fields(line.substr(line.rfind(')') + 1));
  std::string skipped;
  for (int field = 3; field < 22; ++field) {
    fields >> skipped;
  }
  double ticks = 0;
  if (!(fields >> ticks)) {
    return std::nullopt;
  }
  const auto boot = clock_seconds(CLOCK_REALTIME) - clock_seconds(CLOCK_BOOTTIME);
  return boot + ticks / static_cast<double>(::sysconf(_SC_CLK_TCK));
}

void set_if_known(Metrics& metrics, const std::string& name, std::optional<double> value) {
  if (value) {
    metrics.set_gauge(name, {}, *value);
  }
}

}  // namespace

void observe_process(Metrics& metrics) {
  metrics.describe("process_resident_memory_bytes", "Resident memory size in bytes.");
  metrics.describe("process_open_fds", "Number of open file descriptors.");
  metrics.describe("process_max_fds", "Maximum number of open file descriptors.");
  metrics.describe("process_cpu_seconds_total", "User and system CPU time in seconds.");
  metrics.describe("process_start_time_seconds", "Start time of the process in Unix seconds.");
  metrics.describe("hearth_invariants_broken_total",
                   "Failed assertions that the process survived.");
  set_if_known(metrics, "process_start_time_seconds", start_unix_seconds());
  metrics.observe([](Metrics& refreshed) {
    set_if_known(refreshed, "process_resident_memory_bytes", resident_bytes());
    set_if_known(refreshed, "process_open_fds", open_descriptors());
    refreshed.set_gauge("process_max_fds", {}, static_cast<double>(descriptor_limit()));
    refreshed.set_counter("process_cpu_seconds_total", {}, clock_seconds(CLOCK_PROCESS_CPUTIME_ID));
    refreshed.set_counter("hearth_invariants_broken_total", {},
                          static_cast<double>(broken_invariants()));
  });
}

}  // namespace hearth
