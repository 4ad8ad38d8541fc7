#include "actors/events/event_line.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/chrono.h>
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

std::tm utc_of(WallTime time) {
  return fmt::gmtime(std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count());
}

std::string timestamp_of(WallTime time) {
  const auto fraction = time - std::chrono::floor<std::chrono::seconds>(time);
  return fmt::format("{:%FT%T}.{:03}Z", utc_of(time), fraction.count());
}

}  // namespace

std::string day_of(WallTime time) {
  return fmt::format("{:%F}", utc_of(time));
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
