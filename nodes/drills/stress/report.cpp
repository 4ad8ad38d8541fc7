#include "nodes/drills/stress/report.hpp"

#include "nodes/common/support/text/json_text.hpp"

#include <array>
#include <fmt/format.h>
#include <utility>

namespace hearth::stress {
namespace {

using Fields = std::vector<std::pair<std::string_view, std::string>>;

/// Over a shorter time, a trend says more about warm-up than about leaks.
constexpr double trend_seconds_min = 600;
/// From here on, the generator's own delays show in the latencies, and its calls begin to time out.
constexpr Millis lag_noticed{1000};

constexpr std::array<std::pair<std::string_view, Operation Tally::*>, 6> operations{
    {{"enrol", &Tally::enrol},
     {"attach", &Tally::attach},
     {"session", &Tally::session},
     {"browse", &Tally::browse},
     {"search", &Tally::search},
     {"stream", &Tally::stream}}};

std::string decimal(std::optional<double> value, int digits, const char* absent = "null") {
  return value ? fmt::format("{:.{}f}", *value, digits) : absent;
}

std::optional<double> percentile_of(const Operation& operation, unsigned percent) {
  const auto& latency = operation.latency;
  return latency.count() == 0 ? std::nullopt : std::optional(latency.percentile_ms(percent));
}

std::string operation_json(const Operation& operation) {
  Fields errors;
  for (const auto& [code, count] : operation.errors) {
    errors.emplace_back(name_of(code), std::to_string(count));
  }
  return json_object({{"count", std::to_string(operation.latency.count())},
                      {"errors", std::to_string(operation.error_count())},
                      {"errorsByCode", json_object(errors)},
                      {"p50Ms", decimal(percentile_of(operation, 50), 3)},
                      {"p90Ms", decimal(percentile_of(operation, 90), 3)},
                      {"p99Ms", decimal(percentile_of(operation, 99), 3)},
                      {"maxMs", decimal(percentile_of(operation, 100), 3)}});
}

std::string streams_json(const StreamCounts& streams) {
  return json_object({{"started", std::to_string(streams.started)},
                      {"played", std::to_string(streams.played)},
                      {"broken", std::to_string(streams.broken)},
                      {"corrupt", std::to_string(streams.corrupt)},
                      {"unfinished", std::to_string(streams.unfinished)},
                      {"retries", std::to_string(streams.retries)},
                      {"bytes", std::to_string(streams.bytes)}});
}

std::string trend_json(const std::optional<Trend>& trend) {
  if (!trend) {
    return "null";
  }
  return json_object({{"before", decimal(trend->before, 0)},
                      {"first", decimal(trend->first, 0)},
                      {"last", decimal(trend->last, 0)},
                      {"max", decimal(trend->max, 0)},
                      {"perHour", decimal(trend->per_hour, 1)}});
}

std::string process_json(const WatchedProcess& process) {
  const auto& series = process.series;
  std::vector<std::string> samples;
  samples.reserve(series.samples().size());
  for (const auto& sample : series.samples()) {
    samples.push_back(fmt::format("[{:.1f},{:.0f},{:.0f}]", sample.seconds,
                                  sample.reading.memory_bytes, sample.reading.descriptors));
  }
  return json_object({{"url", json_text_or_null(process.url)},
                      {"role", json_text_or_null(series.latest().role)},
                      {"region", json_text_or_null(series.latest().region)},
                      {"failedScrapes", std::to_string(process.failed_scrapes)},
                      {"restarts", std::to_string(series.restarts())},
                      {"cpuCores", decimal(series.cpu_cores(), 4)},
                      {"memoryBytes", trend_json(series.memory())},
                      {"descriptors", trend_json(series.descriptors())},
                      {"samples", json_array(samples)}});
}

std::string operation_rows(const Tally& tally) {
  constexpr auto row = "{:<10}{:>9}{:>8}{:>10}{:>10}{:>10}{:>10}";
  auto text =
      fmt::format(row, "OPERATION", "COUNT", "ERRORS", "P50 MS", "P90 MS", "P99 MS", "MAX MS");
  for (const auto& [name, member] : operations) {
    const auto& operation = tally.*member;
    const auto at = [&operation](unsigned percent) {
      return decimal(percentile_of(operation, percent), 1, "-");
    };
    text += '\n' + fmt::format(row, name, operation.latency.count(), operation.error_count(),
                               at(50), at(90), at(99), at(100));
    for (const auto& [code, count] : operation.errors) {
      text += fmt::format("  {} {}", count, name_of(code));
    }
  }
  return text + '\n';
}

std::string trend_cells(const std::optional<Trend>& trend, double unit, int digits) {
  if (!trend) {
    return fmt::format("{:>20}{:>10}", "-", "-");
  }
  return fmt::format(
      "{:>20}{:>10}",
      decimal(trend->first / unit, digits) + " to " + decimal(trend->last / unit, digits),
      trend->per_hour ? fmt::format("{:+.{}f}", *trend->per_hour / unit, digits) : "-");
}

std::string process_row(const WatchedProcess& process) {
  const auto& series = process.series;
  const auto& latest = series.latest();
  const auto name = latest.role.empty() ? "server" : latest.role + ' ' + latest.region;
  auto text =
      fmt::format("{:<20}{}{}{:>7}  {}", process.url.empty() ? "load generator" : name,
                  trend_cells(series.memory(), 1e6, 1), trend_cells(series.descriptors(), 1, 0),
                  decimal(series.cpu_cores(), 2, "-"), process.url);
  if (series.restarts() > 0) {
    text += fmt::format(", restarts: {}", series.restarts());
  }
  if (process.failed_scrapes > 0) {
    text += fmt::format(", failed scrapes: {}", process.failed_scrapes);
  }
  return text.substr(0, text.find_last_not_of(' ') + 1) + '\n';
}

}  // namespace

std::uint64_t Operation::error_count() const {
  std::uint64_t sum = 0;
  for (const auto& [code, count] : errors) {
    sum += count;
  }
  return sum;
}

std::uint64_t Tally::error_count() const {
  std::uint64_t sum = 0;
  for (const auto& [name, member] : operations) {
    sum += (this->*member).error_count();
  }
  return sum;
}

std::string shortage_text(const Tally& tally) {
  if (tally.lag_max < lag_noticed) {
    return {};
  }
  return fmt::format(
      "The generator was short of processor time, and ran up to {:.1f} s late. Errors and "
      "latencies "
      "may be its own: give it a free core, or lower the load.",
      static_cast<double>(tally.lag_max.count()) / 1000);
}

std::string to_json(const Report& report) {
  const auto& tally = report.tally;
  Fields by_operation;
  for (const auto& [name, member] : operations) {
    by_operation.emplace_back(name, operation_json(tally.*member));
  }
  std::vector<std::string> servers;
  servers.reserve(report.servers.size());
  for (const auto& server : report.servers) {
    servers.push_back(process_json(server));
  }
  return json_object({{"homes", std::to_string(report.homes)},
                      {"clients", std::to_string(report.clients)},
                      {"seconds", decimal(report.seconds, 1)},
                      {"setupSeconds", decimal(report.setup_seconds, 1)},
                      {"interrupted", json_bool(report.interrupted)},
                      {"ok", json_bool(tally.error_count() == 0)},
                      {"homesAttached", std::to_string(tally.homes_attached)},
                      {"errors", std::to_string(tally.error_count())},
                      {"streams", streams_json(tally.streams)},
                      {"detachments", std::to_string(tally.detachments)},
                      {"enrolRetries", std::to_string(tally.enrol_retries)},
                      {"generatorLagMs", std::to_string(tally.lag_max.count())},
                      {"operations", json_object(by_operation)},
                      {"servers", json_array(servers)},
                      {"generator", process_json(report.generator)}}) +
         '\n';
}

std::string to_table(const Report& report) {
  const auto& tally = report.tally;
  const auto& streams = tally.streams;
  auto text = fmt::format(
      "Load:    {} homes and {} clients for {:.0f} s, after {:.0f} s of setup{}\n"
      "Homes:   {} attached at the end, {} detachments\n"
      "Streams: {} played, {} broken, {} corrupt, {} unfinished, {} retries, {:.1f} MB\n\n{}\n",
      report.homes, report.clients, report.seconds, report.setup_seconds,
      report.interrupted ? " (interrupted)" : "", tally.homes_attached, tally.detachments,
      streams.played, streams.broken, streams.corrupt, streams.unfinished, streams.retries,
      static_cast<double>(streams.bytes) / 1e6, operation_rows(tally));
  text += fmt::format("{:<20}{:>20}{:>10}{:>20}{:>10}{:>7}\n", "PROCESS", "MEMORY MB", "PER HOUR",
                      "DESCRIPTORS", "PER HOUR", "CORES");
  for (const auto& server : report.servers) {
    text += process_row(server);
  }
  text += process_row(report.generator);
  if (report.servers.empty()) {
    text += "\nNo server was watched. Name each one with --metrics to see its trends.\n";
  } else if (report.seconds < trend_seconds_min) {
    text += "\nThe trends of a run of less than ten minutes mostly show warm-up.\n";
  }
  if (const auto shortage = shortage_text(tally); !shortage.empty()) {
    text += '\n' + shortage + '\n';
  }
  return text;
}

}  // namespace hearth::stress
