#include "nodes/common/support/files/text_file.hpp"

#include "messages/base/text.hpp"
#include "storage/input/bounded_file.hpp"
#include "storage/input/nesting.hpp"

#include <fmt/format.h>

namespace hearth {

Result<std::string> read_text_file(const std::filesystem::path& path, std::size_t bytes_max) {
  return input::read_text(path, bytes_max);
}

Result<std::string> read_trimmed_file(const std::filesystem::path& path, std::size_t bytes_max) {
  const auto text = read_text_file(path, bytes_max);
  return text ? std::string(trim(text.value())) : text;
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
