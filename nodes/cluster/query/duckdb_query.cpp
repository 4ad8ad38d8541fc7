#include "nodes/cluster/query/duckdb_query.hpp"

#include "messages/base/user_folders.hpp"
#include "nodes/common/sandbox/find_program.hpp"
#include "nodes/common/sandbox/program_run.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/program/stop_signals.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <sstream>

namespace hearth::cli {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t result_bytes_max = std::size_t{1} << 30U;
constexpr Millis exit_poll_period{10};

/// Every field of every type, so that a query works before its first event exists.
constexpr std::array<std::pair<const char*, const char*>, 16> event_columns = {{
    {"ts", "TIMESTAMP"},
    {"type", "VARCHAR"},
    {"region", "VARCHAR"},
    {"role", "VARCHAR"},
    {"node", "VARCHAR"},
    {"boot", "BIGINT"},
    {"number", "BIGINT"},
    {"kind", "VARCHAR"},
    {"action", "VARCHAR"},
    {"code", "VARCHAR"},
    {"reason", "VARCHAR"},
    {"count", "BIGINT"},
    {"bytes", "BIGINT"},
    {"bytes_to_home", "BIGINT"},
    {"duration_ms", "BIGINT"},
    {"version", "VARCHAR"},
}};

std::string sql_string(std::string_view text) {
  std::string literal = "'";
  for (const char c : text) {
    literal.append(c == '\'' ? 2 : 1, c);
  }
  return literal + "'";
}

/// A pattern that matches only `path`.
std::string glob_of(const fs::path& path) {
  std::string pattern;
  for (const char c : path.string()) {
    pattern += c == '*' || c == '?' || c == '[' ? fmt::format("[{}]", c) : std::string(1, c);
  }
  return pattern;
}

std::string view_source(const DuckDbQuery& query) {
  const bool is_empty = query.events.objects == 0;
  std::vector<std::string> columns;
  columns.reserve(event_columns.size());
  for (const auto& [name, type] : event_columns) {
    columns.push_back(is_empty ? fmt::format(R"(NULL::{} AS "{}")", type, name)
                               : fmt::format("'{}': '{}'", name, type));
  }
  if (is_empty) {
    return fmt::format("(SELECT {} LIMIT 0)", fmt::join(columns, ", "));
  }
  return fmt::format(
      "read_json({}, format = 'newline_delimited', hive_partitioning = false, columns = {{{}}}){}",
      sql_string(glob_of(query.folder) + "/*.ndjson.gz"), fmt::join(columns, ", "),
      query.events.has_overlap ? " QUALIFY row_number() OVER (PARTITION BY node, boot, number) = 1"
                               : "");
}

Result<std::string> read_output(const fs::path& file) {
  const auto bytes = read_file(file, result_bytes_max);
  if (bytes) {
    return std::string(bytes.value().begin(), bytes.value().end());
  }
  return bytes.error().code == ErrorCode::value_invalid
             ? Error{ErrorCode::limit_reached,
                     "the result is larger than 1 GiB: aggregate it, or add a LIMIT"}
             : Error{ErrorCode::disk_failed, "duckdb left no result: " + bytes.error().detail};
}

/// What follows the message quotes our script, which the user has not written.
Error duckdb_error(const DuckDbQuery& query, int status, const std::string& errors) {
  auto message = errors.substr(0, errors.find("\n\nLINE "));
  std::replace(message.begin(), message.end(), '\n', ' ');
  message.erase(message.find_last_not_of(' ') + 1);
  if (message.empty()) {
    return {ErrorCode::disk_failed,
            fmt::format("{} ended with status {} and no message: check that it is DuckDB 1.1 or "
                        "later, and has enough memory",
                        query.program, status)};
  }
  const bool is_of_the_machine = message.starts_with("IO ") || message.starts_with("Out of Mem");
  return {is_of_the_machine ? ErrorCode::disk_failed : ErrorCode::value_invalid,
          "DuckDB: " + message +
              (is_of_the_machine ? "" : " (the query 'describe events' lists the columns)")};
}

/// Puts the result into the table `query_result`, and then runs `outputs`. The function `query`
/// takes one SELECT statement and nothing else, so no SQL can install an extension.
Result<void> run_duckdb(const DuckDbQuery& query, const std::string& outputs) {
  const auto script = query.folder / "script.sql";
  const auto text = fmt::format(
      "SET autoinstall_known_extensions = false;\nSET autoload_known_extensions = false;\n"
      "SET temp_directory = {};\nCREATE VIEW events AS SELECT *, ts::DATE AS day FROM {};\n"
      "CREATE TABLE query_result AS FROM query({});\n{}",
      sql_string((query.folder / "spill").string()), view_source(query), sql_string(query.sql),
      outputs);
  HEARTH_TRY(write_file(script, text, 0600));
  const UniqueFd input(::open(script.c_str(), O_RDONLY | O_CLOEXEC));
  if (!input) {
    return file_error(errno, query.folder, "open a file in");
  }
  StopSignals stop;
  // It gets none of our environment, which may hold the store's credentials.
  HEARTH_TRY_VALUE(
      run, sandbox::run_program(
               {query.program, "-batch", "-bail", "-init", "/dev/null"},
               {"TZ=UTC", "HOME=" + query.folder.string(), "PATH=" + process_variable("PATH")},
               input.get()));
  auto status = run.child->exit_status();
  for (; !status; status = run.child->exit_status()) {
    if (stop.wait(exit_poll_period)) {
      return Error{ErrorCode::stopping, "the query was interrupted"};
    }
  }
  const auto errors = sandbox::last_bytes(run.errors, result_bytes_max);
  return *status == 0 ? Result<void>() : duckdb_error(query, *status, errors);
}

bool is_number_type(std::string_view type) {
  const bool is_whole = type.ends_with("INT") || type.ends_with("INTEGER");
  return is_whole || type == "FLOAT" || type == "DOUBLE" ||
         (type.starts_with("DECIMAL(") && type.ends_with(')'));
}

/// The values of each line of NDJSON whose objects have `width` strings or nulls.
Result<std::vector<ResultTable::Row>> read_rows(const fs::path& file, std::size_t width) {
  HEARTH_TRY_VALUE(text, read_output(file));
  std::vector<ResultTable::Row> rows;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    const auto object = input::json_or_null<nlohmann::ordered_json>(line);
    if (!object.is_object() || object.size() != width) {
      return Error{ErrorCode::disk_failed, "duckdb wrote a result that cannot be read"};
    }
    auto& row = rows.emplace_back();
    for (const auto& value : object) {
      row.push_back(value.is_string() ? std::optional(value.get<std::string>()) : std::nullopt);
    }
  }
  return rows;
}

}  // namespace

fs::path cache_folder() {
  const fs::path chosen = process_variable("XDG_CACHE_HOME");
  const fs::path home = process_variable("HOME");
  if (chosen.is_absolute()) {
    return chosen / "hearth";
  }
  return home.is_absolute() ? home / ".cache/hearth" : fs::path();
}

Result<std::string> find_duckdb() {
  auto program = sandbox::find_program("duckdb");
  for (const auto& cache : {cache_folder(), fs::path(expand_home("~/.cache/hearth"))}) {
    if (program.empty() && cache.is_absolute()) {
      program = sandbox::find_program((cache / "engines/bin/duckdb").string());
    }
  }
  if (program.empty()) {
    return Error{ErrorCode::not_found,
                 "queries need the program `duckdb`, which is not in PATH: install DuckDB's "
                 "command line client (https://duckdb.org/install), or run `.ci/install engines` "
                 "in a checkout"};
  }
  return program;
}

Result<ResultTable> query_table(const DuckDbQuery& query) {
  const auto columns_file = query.folder / "columns.json";
  const auto rows_file = query.folder / "rows.json";
  HEARTH_TRY(run_duckdb(
      query,
      fmt::format("COPY (SELECT column_name, column_type FROM (DESCRIBE query_result)) TO {} "
                  "(FORMAT json);\nCOPY (SELECT COLUMNS(*)::VARCHAR FROM query_result) TO {} "
                  "(FORMAT json);\n",
                  sql_string(columns_file.string()), sql_string(rows_file.string()))));
  HEARTH_TRY_VALUE(columns, read_rows(columns_file, 2));
  HEARTH_TRY_VALUE(rows, read_rows(rows_file, columns.size()));
  ResultTable table{{}, std::move(rows)};
  for (const auto& column : columns) {
    table.columns.push_back({column[0].value_or(""), is_number_type(column[1].value_or(""))});
  }
  return table;
}

Result<std::string> query_json(const DuckDbQuery& query) {
  const auto file = query.folder / "rows.json";
  HEARTH_TRY(run_duckdb(
      query, fmt::format("COPY query_result TO {} (FORMAT json);\n", sql_string(file.string()))));
  HEARTH_TRY_VALUE(lines, read_output(file));
  auto rows = strict_json(lines);
  rows.erase(rows.find_last_not_of('\n') + 1);
  std::replace(rows.begin(), rows.end(), '\n', ',');
  return "[" + rows + "]";
}

}  // namespace hearth::cli
