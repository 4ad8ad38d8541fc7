#pragma once
// The result of a query, as people, spreadsheets and programs read it.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::cli {

struct ResultTable {
  struct Column {
    std::string name;
    bool is_number = false;
  };
  using Row = std::vector<std::optional<std::string>>;  ///< Nothing stands for NULL.

  std::vector<Column> columns;
  std::vector<Row> rows;
};

/// Aligned columns under their names.
[[nodiscard]] std::string table_text(const ResultTable& table);

/// RFC 4180 with a header, and lines that end in a line feed. A name or text that a spreadsheet
/// would take for a formula gets an apostrophe in front.
[[nodiscard]] std::string csv_text(const ResultTable& table);

/// One cell of `csv_text`.
[[nodiscard]] std::string csv_cell(std::string_view text, bool is_number);
/// Likewise, with an apostrophe also before a name that may be taken for a number or a date.
[[nodiscard]] std::string csv_name_cell(std::string_view name);

/// DuckDB's JSON with null in place of NaN and Infinity, which JSON does not have.
[[nodiscard]] std::string strict_json(std::string_view json);

}  // namespace hearth::cli
