#include "nodes/common/support/files/text_file.hpp"

#include "storage/input/bounded_file.hpp"
#include "storage/input/nesting.hpp"

#include <fmt/format.h>

namespace hearth {

Result<std::string> read_text_file(const std::filesystem::path& path, std::size_t bytes_max) {
  return input::read_text(path, bytes_max);
}

Result<std::string> read_trimmed_file(const std::filesystem::path& path, std::size_t bytes_max) {
  constexpr const char* white_space = " \t\r\n";
  auto text = read_text_file(path, bytes_max);
  if (text) {
    text.value().erase(text.value().find_last_not_of(white_space) + 1);
    text.value().erase(0, text.value().find_first_not_of(white_space));
  }
  return text;
}

Result<std::string> read_json_text(const std::filesystem::path& path, std::size_t bytes_max) {
  auto text = read_text_file(path, bytes_max);
  if (const auto problem = text ? input::find_deep_nesting(text.value()) : std::nullopt) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("{}:{}: {}", path.string(), problem->line, problem->what)};
  }
  return text;
}

}  // namespace hearth
