#include "nodes/common/support/config/toml_file.hpp"

#include "messages/base/nearest_key.hpp"
#include "storage/input/bounded_file.hpp"
#include "storage/input/toml_text.hpp"

#include <fmt/format.h>
#include <sstream>
#include <utility>
#include <vector>

namespace hearth {

Result<toml::table> read_toml_file(const std::filesystem::path& path, std::size_t bytes_max) {
  HEARTH_TRY_VALUE(text, input::read_text(path, bytes_max));
  auto parsed = input::parse_toml(text);
  if (const auto* problem = std::get_if<input::SyntaxProblem>(&parsed)) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("{}:{}: {}", path.string(), problem->line, problem->what)};
  }
  return std::get<toml::table>(std::move(parsed));
}

Error toml_error(const std::filesystem::path& path, const toml::node& node, std::string_view why) {
  return {ErrorCode::value_invalid,
          fmt::format("{}:{}: {}", path.string(), node.source().begin.line, why)};
}

Result<void> check_toml_keys(const std::filesystem::path& path, const toml::node& table,
                             const TomlKeys& allowed) {
  if (!table.is_table()) {
    return toml_error(path, table, "this value must be a table");
  }
  std::vector<std::string> names;
  names.reserve(allowed.size());
  for (const auto& entry : allowed) {
    names.push_back(entry.first);
  }
  for (const auto& [key, node] : *table.as_table()) {
    const std::string name(key.str());
    const auto found = allowed.find(name);
    if (found == allowed.end()) {
      return toml_error(
          path, node,
          fmt::format("unknown key '{}'; did you mean '{}'?", name, nearest_key(name, names)));
    }
    if (found->second != toml::node_type::none && found->second != node.type()) {
      std::ostringstream why;
      why << '`' << name << "` must be of type " << found->second << ", not " << node.type();
      return toml_error(path, node, why.str());
    }
  }
  return {};
}

}  // namespace hearth
