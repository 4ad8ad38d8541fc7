#include "sim/drill/words.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utility>

namespace hearth::drill {
namespace {

constexpr std::pair<std::string_view, std::int64_t> units[] = {
    {"d", 86'400'000}, {"h", 3'600'000}, {"m", 60'000}, {"s", 1000}, {"ms", 1}};
constexpr std::int64_t duration_ms_max = 36'500LL * 86'400'000LL;

}  // namespace

std::optional<Millis> duration_from(std::string_view text) {
  const bool is_negative = text.starts_with('-');
  text.remove_prefix(is_negative ? 1 : 0);
  double total_ms = 0;
  const auto* unit = std::begin(units);  // Each unit may come once, and the larger ones first.
  do {
    const auto digits = text.substr(0, text.find_first_not_of("0123456789."));
    text.remove_prefix(digits.size());
    const auto name = text.substr(0, text.find_first_of("0123456789."));
    text.remove_prefix(name.size());
    double number = 0;
    const auto* end = digits.data() + digits.size();
    const auto [rest, error] = std::from_chars(digits.data(), end, number);
    unit = std::find_if(unit, std::end(units), [name](auto each) { return each.first == name; });
    if (error != std::errc{} || rest != end || unit == std::end(units)) {
      return std::nullopt;
    }
    total_ms += number * static_cast<double>((unit++)->second);
  } while (!text.empty());
  if (total_ms > duration_ms_max) {
    return std::nullopt;
  }
  return Millis(std::llround(is_negative ? -total_ms : total_ms));
}

std::string duration_text(Millis duration) {
  for (const auto& [unit, ms] : units) {
    if (duration.count() != 0 && duration.count() % ms == 0) {
      return fmt::format("{}{}", duration.count() / ms, unit);
    }
  }
  return "0s";
}

std::string spoken(Millis duration) {
  const auto ms = duration.count();
  if (ms < 1000) {
    return fmt::format("{} ms", ms);
  }
  if (ms < 60'000) {
    const auto tenths = (ms + 50) / 100;
    return tenths % 10 == 0 ? fmt::format("{} s", tenths / 10)
                            : fmt::format("{}.{} s", tenths / 10, tenths % 10);
  }
  const auto s = ms / 1000;
  if (s >= std::int64_t{2} * 86'400) {
    const auto hours = s % 86'400 / 3600;
    return fmt::format("{} days", s / 86'400) + (hours == 0 ? "" : fmt::format(" {} h", hours));
  }
  if (s >= 3600) {
    return fmt::format("{} h {} min", s / 3600, s % 3600 / 60);
  }
  return s % 60 == 0 ? fmt::format("{} min", s / 60) : fmt::format("{} min {} s", s / 60, s % 60);
}

std::string number_text(double number) {
  return fmt::format("{}", number);
}

std::string value_text(ProbeUnit unit, double value) {
  switch (unit) {
    // Rounded down: 100 % is said of nothing less.
    case ProbeUnit::ratio: return fmt::format("{:.4g} %", std::floor(value * 10'000 + 1e-6) / 100);
    case ProbeUnit::duration_ms: return spoken(Millis(std::llround(value)));
    case ProbeUnit::count: return fmt::format("{:.4g}", value);
  }
  return {};
}

std::string enumerated(const std::vector<std::string>& parts) {
  return parts.size() == 1
             ? parts.front()
             : fmt::format("{} and {}", fmt::join(parts.begin(), parts.end() - 1, ", "),
                           parts.back());
}

std::string some_of(std::vector<std::string> names) {
  constexpr std::size_t named_max = 3;
  if (const auto all = names.size(); all > named_max + 1) {
    names.resize(named_max);
    names.push_back(fmt::format("{} more", all - named_max));
  }
  return enumerated(names);
}

std::string broken_text(std::string_view promise) {
  if (promise == "no error lines") {
    return "a process stopped with an error";
  }
  if (promise == "steady state") {
    return "no steady state before the faults";
  }
  return promise == "plan" ? "a fault could not be injected"
                           : fmt::format("promise {} broken", promise);
}

std::vector<MessageKind> message_kinds() {
  constexpr std::uint16_t number_end = 1000;  // numbers come in blocks, with gaps
  std::vector<MessageKind> kinds;
  for (std::uint16_t number = 1; number < number_end; ++number) {
    if (const auto kind = static_cast<MessageKind>(number); !name_of(kind).empty()) {
      kinds.push_back(kind);
    }
  }
  return kinds;
}

}  // namespace hearth::drill
