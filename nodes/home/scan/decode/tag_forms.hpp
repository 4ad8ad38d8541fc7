#pragma once
// Turns the many forms in which taggers write a value into one. An empty text or a zero means that
// the value makes no sense.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::home {

/// "1999", "1999-05" or "1999-05-17". Of an ambiguous date such as "05/06/1999" the year is left.
[[nodiscard]] std::string normal_date(std::string_view text);

/// A decimal number at the start of `text`, with a point or a comma.
[[nodiscard]] std::optional<double> leading_decimal(std::string_view text);
/// As ReplayGain writes them: "-7.50 dB" and "0.988525".
[[nodiscard]] std::string gain_text(std::optional<double> decibels);
[[nodiscard]] std::string peak_text(std::optional<double> peak);
/// Opus counts 1/256 dB towards -23 LUFS, which is 5 dB below ReplayGain's level.
[[nodiscard]] std::optional<double> gain_of_r128(std::string_view text);

struct SoundCheck {
  std::optional<double> gain_db;
  std::optional<double> peak;
};
/// Reads the ten hexadecimal numbers of iTunNORM.
[[nodiscard]] SoundCheck read_sound_check(std::string_view text);

enum class RatingScale : std::uint8_t {
  popm,      ///< 1 to 255.
  windows,   ///< 1 to 99.
  percent,   ///< 1 to 100.
  fraction,  ///< 0.0 to 1.0.
  unstated,  ///< Stars, or whichever of the others fits.
};
[[nodiscard]] std::uint8_t stars_in(std::string_view text, RatingScale scale);

/// Reads "hh:mm:ss.fff" or "mm:ss".
[[nodiscard]] std::optional<std::uint64_t> chapter_time_ms(std::string_view text);
/// "[mm:ss.fff]".
[[nodiscard]] std::string lrc_time(std::uint64_t ms);
/// The words of lyrics, without LRC's times and headers, on one line.
[[nodiscard]] std::string words_of_lyrics(std::string_view lyrics);

}  // namespace hearth::home
