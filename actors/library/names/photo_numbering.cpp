#include "actors/library/names/photo_numbering.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>

namespace hearth::home {

namespace {

constexpr std::string_view photo_digits = "0123456789";

/// A longer number is a year, a date or a counter, unless it is only padded with zeros.
bool is_small_number(std::string_view digits) {
  return !digits.empty() && (digits.size() <= 3 || digits.starts_with('0'));
}

/// "100_1234" is a camera's name, "14.06.1962" a date, and "3F2504E0" the start of a UUID.
bool begins_with_position(std::string_view stem) {
  const auto digits = stem.substr(0, stem.find_first_not_of(photo_digits));
  const auto rest = stem.substr(digits.size());
  const auto next = rest.substr(0, rest.find_first_not_of(photo_digits, 1));
  const bool is_camera_or_date = (digits.size() == 3 && next.size() == 5 && next == rest) ||
                                 (next.size() == 3 && rest.substr(3).starts_with(rest.front()));
  return is_small_number(digits) && !is_camera_or_date &&
         (rest.empty() || std::string_view(" ._-)").find(rest.front()) != std::string_view::npos);
}

}  // namespace

void PhotoNumbering::add(std::string_view stem) {
  ++names_;
  leading_ += begins_with_position(stem) ? 1U : 0U;
  const auto last = has_others_ ? std::string_view::npos : stem.find_last_of(photo_digits);
  if (last == std::string_view::npos) {
    return;
  }
  const auto prefix = stem.substr(0, stem.find_last_not_of(photo_digits, last) + 1);
  const auto digits = stem.substr(prefix.size(), last + 1 - prefix.size());
  // Cameras write up to four characters and then at least four digits, as in "IMG_0001".
  const bool is_counter = prefix.size() <= 4 && digits.size() >= 4;
  series_ = series_.value_or(prefix);
  has_others_ = is_counter || prefix != series_;
  std::size_t number = SIZE_MAX;
  std::from_chars(digits.data(), digits.data() + digits.size(), number);
  highest_ = std::max(highest_, number);
  ++in_series_;
}

bool PhotoNumbering::is_on_purpose() const {
  // A series may have gaps, but a counter that has reached 9999 is far beyond the folder's size.
  const bool is_series = !has_others_ && highest_ <= std::max<std::size_t>(999, 2 * in_series_);
  return 2 * std::max(leading_, is_series ? in_series_ : 0) > names_;
}

}  // namespace hearth::home
