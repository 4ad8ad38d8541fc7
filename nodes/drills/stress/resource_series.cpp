#include "nodes/drills/stress/resource_series.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace hearth::stress {
namespace {

constexpr std::size_t label_bytes_max = 32;
constexpr double metric_max = 1e18;

/// What follows `prefix` in the first line that starts with it.
std::string_view line_after(std::string_view text, std::string_view prefix) {
  while (!text.empty()) {
    const auto line = text.substr(0, text.find('\n'));
    if (line.starts_with(prefix)) {
      return line.substr(prefix.size());
    }
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
  return {};
}

std::optional<double> metric_in(std::string_view text, const std::string& name) {
  const auto rest = line_after(text, name + ' ');
  double value = 0;
  const auto parsed = std::from_chars(rest.data(), rest.data() + rest.size(), value);
  const bool is_valid = parsed.ec == std::errc() && value >= 0 && value <= metric_max;
  return is_valid ? std::optional(value) : std::nullopt;
}

/// Roles and regions are plain words, so the value ends at any other character.
std::string label_in(std::string_view labels, const std::string& name) {
  const auto start = labels.find(name + "=\"");
  if (start == std::string_view::npos) {
    return {};
  }
  const auto value = labels.substr(start + name.size() + 2, label_bytes_max);
  return std::string(
      value.substr(0, value.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-")));
}

std::optional<double> median_slope(const std::vector<ResourceSeries::Sample>& samples,
                                   double Reading::*field) {
  std::vector<double> slopes;
  for (auto i = samples.size() / 5; i < samples.size(); ++i) {
    for (auto j = i + 1; j < samples.size(); ++j) {
      slopes.push_back((samples[j].reading.*field - samples[i].reading.*field) /
                       (samples[j].seconds - samples[i].seconds));
    }
  }
  if (slopes.size() < 3) {
    return std::nullopt;
  }
  std::sort(slopes.begin(), slopes.end());
  return (slopes[(slopes.size() - 1) / 2] + slopes[slopes.size() / 2]) / 2;
}

}  // namespace

std::optional<Reading> parse_reading(std::string_view metrics) {
  const auto memory = metric_in(metrics, "process_resident_memory_bytes");
  const auto descriptors = metric_in(metrics, "process_open_fds");
  const auto cpu = metric_in(metrics, "process_cpu_seconds_total");
  const auto started = metric_in(metrics, "process_start_time_seconds");
  if (!memory || !descriptors || !cpu || !started) {
    return std::nullopt;
  }
  const auto labels = line_after(metrics, "hearth_build_info{");
  return Reading{
      *memory, *descriptors, *cpu, *started, label_in(labels, "role"), label_in(labels, "region")};
}

void ResourceSeries::set_before(const Reading& reading) {
  before_ = reading;
  latest_.reading = reading;
}

void ResourceSeries::add(double seconds, const Reading& reading) {
  if ((before_ || added_ > 0) && reading.started_at != latest_.reading.started_at) {
    const auto restarts = restarts_ + 1;
    *this = {};
    restarts_ = restarts;
  }
  latest_ = {seconds, reading};
  peak_.memory_bytes = std::max(peak_.memory_bytes, reading.memory_bytes);
  peak_.descriptors = std::max(peak_.descriptors, reading.descriptors);
  if (added_++ % stride_ != 0) {
    return;
  }
  if (samples_.size() == samples_max) {
    for (std::size_t i = 1; i < samples_max / 2; ++i) {
      samples_[i] = std::move(samples_[2 * i]);
    }
    samples_.resize(samples_max / 2);
    stride_ *= 2;
  }
  samples_.push_back(latest_);
}

std::optional<Trend> ResourceSeries::memory() const {
  return trend_of(&Reading::memory_bytes);
}

std::optional<Trend> ResourceSeries::descriptors() const {
  return trend_of(&Reading::descriptors);
}

std::optional<double> ResourceSeries::cpu_cores() const {
  if (added_ < 2) {
    return std::nullopt;
  }
  const auto& first = samples_.front();
  return (latest_.reading.cpu_seconds - first.reading.cpu_seconds) /
         (latest_.seconds - first.seconds);
}

std::optional<Trend> ResourceSeries::trend_of(double Reading::*field) const {
  if (samples_.empty()) {
    return std::nullopt;
  }
  Trend trend{{}, samples_.front().reading.*field, latest_.reading.*field, peak_.*field, {}};
  if (before_) {
    trend.before = (*before_).*field;
  }
  if (const auto slope = median_slope(samples_, field)) {
    trend.per_hour = *slope * 3600;
  }
  return trend;
}

}  // namespace hearth::stress
