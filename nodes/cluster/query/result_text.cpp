#include "nodes/cluster/query/result_text.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace hearth::cli {

namespace {

/// Source of the characters: OWASP, "CSV Injection". Some programs skip spaces before them, and
/// East Asian versions take their full-width forms too.
bool may_be_formula(std::string_view text) {
  static constexpr std::array<std::string_view, 11> starts = {
      "=", "+", "-", "@", "\t", "\r", "\n", "\uFF1D", "\uFF0B", "\uFF0D", "\uFF20"};
  text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  return std::any_of(starts.begin(), starts.end(),
                     [text](std::string_view start) { return text.starts_with(start); });
}

std::size_t characters_in(std::string_view utf8) {
  return static_cast<std::size_t>(std::count_if(utf8.begin(), utf8.end(), [](char c) {
    return (static_cast<unsigned>(c) & 0xC0U) != 0x80U;
  }));
}

}  // namespace

std::string csv_cell(std::string_view text, bool is_number) {
  if (is_number && text.find_first_not_of("0123456789.e+-") == std::string_view::npos) {
    return std::string(text);
  }
  std::string cell = may_be_formula(text) ? "'" : "";
  for (const char c : text) {
    cell.append(c == '"' ? 2 : 1, c);
  }
  // Some locales split at a semicolon. Quotes also tell an empty text from NULL.
  const bool needs_quotes = cell.empty() || cell.find_first_of(",;\"\t\r\n") != std::string::npos;
  return needs_quotes ? '"' + cell + '"' : cell;
}

std::string csv_name_cell(std::string_view name) {
  const auto lower = ascii_lower(name);
  // "007", "1e5", "May 4", "(1)" and "true" would all become values, and lose their spelling.
  static constexpr std::array<std::string_view, 12> months = {
      "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"};
  const bool has_digit = lower.find_first_of("0123456789") != std::string::npos;
  const bool begins_as_word = !lower.empty() && static_cast<unsigned char>(lower.front()) >= 'a';
  const bool may_be_value =
      lower == "true" || lower == "false" ||
      (has_digit && (!begins_as_word || std::ranges::contains(months, lower.substr(0, 3))));
  return csv_cell(may_be_value ? "'" + std::string(name) : std::string(name), false);
}

std::string table_text(const ResultTable& table) {
  std::vector<std::vector<std::string>> lines(1);
  for (const auto& column : table.columns) {
    lines.front().push_back(mask_controls(column.name));
  }
  for (const auto& row : table.rows) {
    auto& line = lines.emplace_back();
    for (const auto& cell : row) {
      line.push_back(mask_controls(cell.value_or("NULL")));
    }
  }
  std::vector<std::size_t> widths(table.columns.size());
  for (const auto& line : lines) {
    for (std::size_t i = 0; i < widths.size(); ++i) {
      widths[i] = std::max(widths[i], characters_in(line[i]));
    }
  }
  std::string text;
  for (auto& line : lines) {
    for (std::size_t i = 0; i < widths.size(); ++i) {
      const auto padding = widths[i] - characters_in(line[i]);
      if (table.columns[i].is_number) {
        line[i].insert(0, padding, ' ');
      } else if (i + 1 < widths.size()) {
        line[i].append(padding, ' ');
      }
    }
    text += fmt::format("{}\n", fmt::join(line, "  "));
  }
  return text;
}

std::string csv_text(const ResultTable& table) {
  std::vector<std::string> cells;
  cells.reserve(table.columns.size());
  for (const auto& column : table.columns) {
    cells.push_back(csv_cell(column.name, false));
  }
  auto text = fmt::format("{}\n", fmt::join(cells, ","));
  for (const auto& row : table.rows) {
    for (std::size_t i = 0; i < cells.size(); ++i) {
      cells[i] = row[i] ? csv_cell(*row[i], table.columns[i].is_number) : "";
    }
    text += fmt::format("{}\n", fmt::join(cells, ","));
  }
  return text;
}

std::string strict_json(std::string_view json) {
  static constexpr std::array<std::string_view, 3> foreign = {"NaN", "Infinity", "-Infinity"};
  std::string strict;
  bool is_in_string = false;
  while (!json.empty()) {
    const auto* word = std::find_if(foreign.begin(), foreign.end(),
                                    [json](auto each) { return json.starts_with(each); });
    if (!is_in_string && word != foreign.end()) {
      strict += "null";
      json.remove_prefix(word->size());
      continue;
    }
    const auto piece = json.substr(0, json.front() == '\\' ? 2 : 1);
    is_in_string = is_in_string != (piece == "\"");
    strict += piece;
    json.remove_prefix(piece.size());
  }
  return strict;
}

}  // namespace hearth::cli
