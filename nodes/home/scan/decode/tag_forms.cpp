#include "nodes/home/scan/decode/tag_forms.hpp"

#include "nodes/home/scan/decode/ascii.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cmath>
#include <fmt/format.h>

namespace hearth::home {

std::string normal_date(std::string_view text) {
  constexpr std::string_view separators = " -./";
  const auto first = take_field(text, "T -./");
  const auto year = leading_number(first.substr(0, 4));
  if (year < 1000) {
    return text.empty() ? "" : normal_date(text.substr(0, 64)).substr(0, 4);
  }
  const bool is_compact = first.size() == 8;
  const auto month = leading_number(is_compact ? first.substr(4, 2) : take_field(text, separators));
  const auto day = leading_number(is_compact ? first.substr(6, 2) : take_field(text, separators));
  if (month < 1 || month > 12 || (!is_compact && first.size() != 4)) {
    return std::to_string(year);
  }
  const auto date = std::chrono::year(static_cast<int>(year)) / std::chrono::month(month) /
                    std::chrono::day(std::min(day, 32U));
  return date.ok() ? fmt::format("{}-{:02}-{:02}", year, month, day)
                   : fmt::format("{}-{:02}", year, month);
}

std::optional<double> leading_decimal(std::string_view text) {
  std::string number(ascii_trim(text).substr(0, 32));
  number.erase(0, number.starts_with('+') ? 1 : 0);
  std::ranges::replace(number, ',', '.');
  double value = 0;
  const auto read = std::from_chars(number.data(), number.data() + number.size(), value);
  return read.ec == std::errc() && std::isfinite(value) ? std::optional(value) : std::nullopt;
}

std::string gain_text(std::optional<double> decibels) {
  constexpr double gain_db_max = 64;  // Taggers give silence a greater one.
  return decibels && std::abs(*decibels) < gain_db_max ? fmt::format("{:.2f} dB", *decibels) : "";
}

std::string peak_text(std::optional<double> peak) {
  return peak && *peak >= 1e-6 && *peak < 100 ? fmt::format("{:.6f}", *peak) : "";
}

std::optional<double> gain_of_r128(std::string_view text) {
  const auto steps = leading_decimal(text);
  return steps ? std::optional(*steps / 256 + 5) : std::nullopt;
}

SoundCheck read_sound_check(std::string_view text) {
  std::array<std::uint32_t, 10> numbers{};
  for (auto& number : numbers) {
    text = ascii_trim(text);
    const auto field = take_field(text, " ");
    if (std::from_chars(field.data(), field.data() + field.size(), number, 16).ec != std::errc()) {
      return {};
    }
  }
  // The power of each channel in thousandths of the reference, and later their 16-bit peaks.
  const auto power = std::max(numbers[0], numbers[1]);
  return power == 0 ? SoundCheck{}
                    : SoundCheck{10 * std::log10(1000.0 / power),
                                 std::max(numbers[6], numbers[7]) / 32768.0};
}

std::uint8_t stars_in(std::string_view text, RatingScale scale) {
  const auto value = leading_decimal(text).value_or(0);
  if (value <= 0 || value > 255) {
    return 0;
  }
  if (scale == RatingScale::unstated && (value > 5 || (value <= 1 && text.size() > 1))) {
    scale = value <= 1 ? RatingScale::fraction
                       : (value <= 100 ? RatingScale::percent : RatingScale::popm);
  }
  const auto stars_from = [value](const std::array<double, 4>& bounds) {
    return 1.0 + static_cast<double>(std::ranges::upper_bound(bounds, value) - bounds.begin());
  };
  auto stars = value;
  if (scale == RatingScale::popm) {
    // Picard writes multiples of 51, and most others 1, 64, 128, 196 and 255.
    stars = std::fmod(value, 51) == 0 ? value / 51 : stars_from({32, 96, 160, 224});
  } else if (scale == RatingScale::windows) {
    stars = stars_from({25, 50, 75, 99});
  } else if (scale == RatingScale::percent) {
    stars = value / 20;
  } else if (scale == RatingScale::fraction && value <= 1) {
    stars = value * 5;
  }
  return stars > 5 ? 0 : static_cast<std::uint8_t>(std::max(1L, std::lround(stars)));
}

std::optional<std::uint64_t> chapter_time_ms(std::string_view text) {
  const auto colons = std::ranges::count(text, ':');
  double seconds = 0;
  while (!text.empty()) {
    const auto number = leading_decimal(take_field(text, ":"));
    if (!number || *number < 0 || *number > 1e6 || colons > 2) {
      return std::nullopt;
    }
    seconds = seconds * 60 + *number;
  }
  return colons == 0 ? std::nullopt
                     : std::optional(static_cast<std::uint64_t>(std::llround(seconds * 1000)));
}

std::string lrc_time(std::uint64_t ms) {
  return fmt::format("[{:02}:{:02}.{:03}]", ms / 60'000, ms / 1000 % 60, ms % 1000);
}

std::string words_of_lyrics(std::string_view lyrics) {
  std::string words;
  while (!lyrics.empty()) {
    auto line = ascii_trim(take_field(lyrics, "\r\n"));
    for (auto end = line.find(']'); line.starts_with('[') && end != std::string_view::npos &&
                                    line.substr(0, end).find(':') != std::string_view::npos;
         end = line.find(']')) {
      line = ascii_trim(line.substr(end + 1));
    }
    words.append(words.empty() || line.empty() ? "" : " ").append(line);
  }
  return words;
}

}  // namespace hearth::home
