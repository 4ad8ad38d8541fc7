#pragma once
// Runs one query in the `duckdb` program, over a view `events`.

#include "nodes/cluster/query/event_cache.hpp"
#include "nodes/cluster/query/result_text.hpp"

#include <filesystem>
#include <string>

namespace hearth::cli {

/// Its path: from PATH, or where `.ci/install engines` puts it. Errors: `not_found`.
[[nodiscard]] Result<std::string> find_duckdb();

/// Hearth's folder below the XDG cache directory; empty if the user has none.
[[nodiscard]] std::filesystem::path cache_folder();

struct DuckDbQuery {
  std::string program;
  std::string sql;               ///< One SELECT statement.
  std::filesystem::path folder;  ///< Has the objects, and takes DuckDB's files.
  FetchedEvents events;
};

// Both block. Errors: `value_invalid` (DuckDB refuses the SQL), `stopping` (SIGINT or SIGTERM),
// `disk_failed`, `limit_reached` (a result of more than 1 GiB).

[[nodiscard]] Result<ResultTable> query_table(const DuckDbQuery& query);
/// An array with an object for each row.
[[nodiscard]] Result<std::string> query_json(const DuckDbQuery& query);

}  // namespace hearth::cli
