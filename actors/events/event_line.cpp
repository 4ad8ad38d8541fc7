#include "actors/events/event_line.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <string_view>

namespace hearth::events {

namespace {

std::string quoted_identifier(std::string_view text) {
  constexpr std::size_t bytes_max = 64;
  std::string kept(text.substr(0, bytes_max));
  const auto is_foreign = [](char c) {
    return !((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
             c == '.' || c == '-');
  };
  std::replace_if(kept.begin(), kept.end(), is_foreign, '_');
  return '"' + kept + '"';
}

std::string timestamp_of(WallTime time) {
  const std::chrono::hh_mm_ss clock(time - std::chrono::floor<std::chrono::days>(time));
  return fmt::format("{}T{:02}:{:02}:{:02}.{:03}Z", day_of(time), clock.hours().count(),
                     clock.minutes().count(), clock.seconds().count(), clock.subseconds().count());
}

}  // namespace

std::string day_of(WallTime time) {
  const std::chrono::year_month_day day(std::chrono::floor<std::chrono::days>(time));
  return fmt::format("{:04}-{:02}-{:02}", static_cast<int>(day.year()),
                     static_cast<unsigned>(day.month()), static_cast<unsigned>(day.day()));
}

std::string line_of(const TelemetryEvent& event, const Source& source, const Stamp& stamp) {
  auto line = fmt::format(
      R"({{"ts":"{}","type":{},"region":{},"role":{},"node":{},"boot":{},"number":{})",
      timestamp_of(stamp.at), quoted_identifier(event.type), quoted_identifier(source.region),
      quoted_identifier(source.role), quoted_identifier(source.node), stamp.boot, stamp.number);
  for (const auto& [name, value] : event.fields) {
    const auto* text = std::get_if<std::string>(&value);
    line += fmt::format(
        ",{}:{}", quoted_identifier(name),
        text != nullptr ? quoted_identifier(*text) : std::to_string(std::get<std::int64_t>(value)));
  }
  return line + "}\n";
}

}  // namespace hearth::events
