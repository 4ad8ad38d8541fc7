#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

namespace hearth::home {

/// PhotoNumbering tells whether somebody has numbered a folder's photos to order them: most names
/// begin with a small number, as "01 Arrival" does, or they form one series, as "Wedding-001" does.
/// A camera's counter and a date are no such numbers. It runs for every photo of a folder after
/// each change there, so it uses no regular expression.
class PhotoNumbering {
 public:
  /// `stem` is a file's name without its extension, and must outlive this object.
  void add(std::string_view stem);
  [[nodiscard]] bool is_on_purpose() const;

 private:
  std::size_t names_ = 0;
  std::size_t leading_ = 0;
  std::size_t in_series_ = 0;
  std::size_t highest_ = 0;
  std::optional<std::string_view> series_;  ///< What precedes the number in the series' names.
  bool has_others_ = false;                 ///< A name with digits does not belong to the series.
};

}  // namespace hearth::home
