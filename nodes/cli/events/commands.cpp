#include "nodes/cli/events/commands.hpp"

#include "actors/events/event_line.hpp"
#include "messages/base/outside_text.hpp"
#include "messages/base/result.hpp"
#include "nodes/cli/store_lookup.hpp"
#include "nodes/cluster/admin/service_findings.hpp"
#include "nodes/cluster/events/event_dump.hpp"
#include "nodes/cluster/events/retention.hpp"
#include "nodes/cluster/query/duckdb_query.hpp"
#include "nodes/common/process/system_clock.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/common/support/text/typed_duration.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <future>
#include <memory>
#include <set>
#include <unistd.h>

namespace hearth::cli {

namespace {

namespace fs = std::filesystem;

/// Damaged objects that are named; the rest is counted.
constexpr std::size_t damaged_named_max = 20;

struct QueryFlags {
  std::string sql;
  std::string store;
  std::string data;
  std::string since;
  bool json = false;
  bool csv = false;
};

void warn_of(const std::string& problem) {
  write_stderr("hearth: " + printable(problem) + "\n");
}

/// Empty for all days.
Result<std::string> first_day_of(const std::string& since) {
  const auto typed = normalize_typed(since);
  if (typed.empty() || read_time(typed + "T00:00:00Z")) {
    return typed;
  }
  const auto seconds = duration_seconds("--since", typed);
  if (!seconds) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("--since \"{}\" is neither a day, such as 2027-01-31, nor a duration, "
                             "such as 7d",
                             typed)};
  }
  return events::day_of(SystemClock().now() - std::chrono::seconds(seconds.value()));
}

/// Has the servers of this machine that write to `store` ship what they have.
void flush_local_servers(const store::ObjectStore& store, const std::string& data) {
  std::vector<std::pair<fs::path, std::future<Result<void>>>> flushes;
  for (const auto& server : running_servers(data)) {
    if (server.store == store.location()) {
      flushes.emplace_back(server.data,
                           std::async(std::launch::async, ask_event_flush, server.data));
    }
  }
  for (auto& [folder, flush] : flushes) {
    if (const auto flushed = flush.get(); !flushed) {
      warn_of(fmt::format("the newest events of the server in {} may be missing: {}",
                          folder.string(), flushed.error().detail));
    }
  }
}

/// Returns whether the result is complete.
bool report_losses(const FetchedEvents& events) {
  for (std::size_t i = 0; i < std::min(events.damaged.size(), damaged_named_max); ++i) {
    warn_of("damaged object " + events.damaged[i]);
  }
  if (!events.damaged.empty()) {
    warn_of(
        fmt::format("the result leaves out {} damaged objects: restore them from a backup of "
                    "the store, or delete them",
                    events.damaged.size()));
  }
  if (events.missing > 0) {
    warn_of(
        fmt::format("the result lacks {} events whose objects are gone from the store: restore "
                    "them from a backup, or leave their days out with --since",
                    events.missing));
  }
  return events.damaged.empty() && events.missing == 0;
}

/// Returns whether every server of `list` writes to the store.
bool report_absent_servers(const FetchedEvents& fetched, const seal::NodeList& list) {
  std::set<std::string> hosts;
  for (const auto& node : list.nodes) {
    if (!fetched.servers.contains(events::server_name(node.id()))) {
      hosts.insert(host_of(node, list));
    }
  }
  if (!hosts.empty()) {
    warn_of(
        fmt::format("the result is partial, because this store lacks the events of {}: give every "
                    "server the same --store, or wait a minute if one has just started",
                    fmt::join(hosts, ", ")));
  }
  return hosts.empty();
}

Result<std::string> result_of(const DuckDbQuery& query, const QueryFlags& flags) {
  if (flags.json) {
    const auto json = query_json(query);
    return json ? Result<std::string>(escape_json_controls(json.value()) + "\n") : json;
  }
  HEARTH_TRY_VALUE(table, query_table(query));
  return flags.csv ? csv_text(table) : table_text(table);
}

/// A user without a cache folder that can be written, as in a container, gets a temporary one.
Result<ExitCode> query_store(store::ObjectStore& store, DuckDbQuery query, const QueryFlags& flags,
                             const std::string& first_day) {
  std::optional<EventCache> cache(std::in_place, store, cache_folder() / "events");
  auto folder =
      cache_folder().empty() ? Error{ErrorCode::not_found, {}} : cache->make_query_folder();
  const auto spare = folder ? Error{ErrorCode::not_found, {}} : TemporaryFolder::create();
  if (spare) {
    folder = cache.emplace(store, spare.value().path()).make_query_folder();
  }
  if (!folder) {
    return Error{ErrorCode::not_readable,
                 "no folder for the cache can be made: set XDG_CACHE_HOME to a writable one"};
  }
  query.folder = folder.value().path();
  HEARTH_TRY_VALUE(fetched, cache->fetch(first_day, query.folder));
  query.events = fetched;
  HEARTH_TRY_VALUE(text, result_of(query, flags));
  fmt::print("{}", text);
  const bool has_all_servers = report_absent_servers(fetched, servers_behind(store, flags.data));
  return report_losses(query.events) && has_all_servers ? ExitCode::ok : ExitCode::degraded;
}

Result<ExitCode> run_query(const QueryFlags& flags) {
  if (normalize_typed(flags.sql).empty()) {
    return Error{ErrorCode::value_invalid,
                 "the query is empty: try 'select type, count(*) from events group by all'"};
  }
  HEARTH_TRY_VALUE(first_day, first_day_of(flags.since));
  HEARTH_TRY_VALUE(program, find_duckdb());
  HEARTH_TRY_VALUE(store, find_store(flags.store, flags.data));
  flush_local_servers(*store, flags.data);
  const auto location = store->location();
  if (std::error_code error; location.starts_with('/') && !fs::exists(location, error) && !error) {
    return Error{ErrorCode::not_found,
                 fmt::format("there is no store at {}: give the servers' `store.location` with "
                             "--store",
                             location)};
  }
  return query_store(*store, {program, flags.sql, {}, {}}, flags, first_day);
}

}  // namespace

void add_event_commands(CLI::App& app, Invocation& invocation) {
  auto* group = app.add_subcommand("event", "Analyse the events that servers have dumped");
  group->require_subcommand(1);
  const auto flags = std::make_shared<QueryFlags>();
  auto* command = group->add_subcommand("query", "Run SQL in DuckDB over the view `events`");
  command->add_option("SQL", flags->sql, "One SELECT statement, in quotes")->required();
  command
      ->add_option("--store", flags->store,
                   "Folder or s3://BUCKET/PREFIX; default: that of this machine's servers")
      ->type_name("LOCATION");
  command->add_option("--data", flags->data, "Data folder of `hearth serve`, `up` or a server")
      ->type_name("FOLDER");
  command->add_option("--since", flags->since,
                      "Read only from this UTC day on, such as 2027-01-31, or 7d for a week ago");
  auto* json = command->add_flag("--json", flags->json, "Print an array of JSON objects");
  command->add_flag("--csv", flags->csv, "Print CSV with a header")->excludes(json);
  command->callback([&invocation, flags] {
    const auto outcome = run_query(*flags);
    if (outcome) {
      invocation.exit_code = static_cast<int>(outcome.value());
    } else if (outcome.error().code == ErrorCode::stopping) {
      invocation.exit_code = static_cast<int>(ExitCode::interrupted);
    } else {
      report(invocation, outcome.error());
    }
  });
}

}  // namespace hearth::cli
