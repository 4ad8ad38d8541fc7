#pragma once
// What the files of commands have in common. A command registers itself with CLI11 and leaves
// its exit code behind.

#include "messages/base/result.hpp"
#include "nodes/common/support/program/exit_code.hpp"

#include <CLI/App.hpp>
#include <string>
#include <vector>

namespace hearth::cli {

/// Lives in `main` as long as a command runs.
struct Invocation {
  int exit_code = static_cast<int>(ExitCode::ok);
};

/// Tells a failure, and leaves its exit code behind.
inline void report(Invocation& invocation, const Result<void>& done) {
  if (!done) {
    invocation.exit_code = report_failure(done.error());
  }
}

/// One of directory, super-peer, edge, home and gateway.
void add_role_command(CLI::App& app, Invocation& invocation, const std::string& role);
/// start and stop.
void add_start_commands(CLI::App& app, Invocation& invocation);
/// autostart on|off|status.
void add_autostart_commands(CLI::App& app, Invocation& invocation);
/// up, and the hidden command by which it enrols its household.
void add_up_commands(CLI::App& app, Invocation& invocation);
/// Hidden ones, by which drills do what has to be done in a cluster. In up/drill_tasks.cpp.
void add_drill_tasks(CLI::App& app, Invocation& invocation);
/// homes, library ls|search|show|rescan, get. In client_commands.cpp.
void add_client_commands(CLI::App& app, Invocation& invocation);
/// account create|show|audit|login|export|delete and so on, device ls|rename|revoke,
/// share create|ls|revoke, pair.
void add_account_commands(CLI::App& app, Invocation& invocation);
/// --page, of commands that show a code. In account_commands.cpp.
void add_page_option(CLI::App& command, std::string& page);
/// node init|show|status, and the others of that group.
void add_node_commands(CLI::App& app, Invocation& invocation);
/// status. In node_commands.cpp.
void add_status_command(CLI::App& app, Invocation& invocation);
/// drain|undrain of the group `node`. In drain_commands.cpp.
void add_drain_commands(CLI::App& group, Invocation& invocation);
/// cluster status|check, member add|remove|replace, and the others of that group.
void add_cluster_commands(CLI::App& app, Invocation& invocation);
/// page of the group `cluster`. In page/page_commands.cpp.
void add_page_command(CLI::App& cluster, Invocation& invocation);
/// The hidden command that serves the page of `hearth up`. In page/page_commands.cpp.
void add_demo_page_task(CLI::App& app, Invocation& invocation);
/// recover of the group `cluster`. In recovery/recover_command.cpp.
void add_recover_command(CLI::App& cluster, Invocation& invocation);
/// export|export-key of the group `cluster`. In export/export_command.cpp.
void add_export_commands(CLI::App& cluster, Invocation& invocation);
/// restore of the group `cluster`. In export/restore_command.cpp.
void add_restore_command(CLI::App& cluster, Invocation& invocation);
/// quota of the group `cluster`. In quota_command.cpp.
void add_quota_command(CLI::App& cluster, Invocation& invocation);
/// suspend|unsuspend of the group `account`. In quota_command.cpp.
void add_suspend_commands(CLI::App& account, Invocation& invocation);
/// init|sign|nodes of the group `cluster`. In trust/trust_commands.cpp.
void add_trust_commands(CLI::App& cluster, Invocation& invocation);
/// serve and invite. In serve/server_commands.cpp.
void add_serve_commands(CLI::App& app, Invocation& invocation);

/// admit|retire of the group `cluster`. In serve/change_commands.cpp.
void add_server_change_commands(CLI::App& cluster, Invocation& invocation);

/// permit-edge|edges of the group `cluster`. In edge_commands.cpp.
void add_edge_commands(CLI::App& cluster, Invocation& invocation);
/// --keep-edge, of commands that take a signer of permits away. In edge_commands.cpp.
void add_keep_edge_option(CLI::App& command, std::vector<std::string>& kept);

/// config check|show.
void add_config_commands(CLI::App& app, Invocation& invocation);
/// drill: becomes hearth-drill.
void add_drill_command(CLI::App& app, Invocation& invocation);
/// Ends the help of every command with its lines of examples.txt. Call it last.
void add_examples(CLI::App& app);
/// version.
void add_version_command(CLI::App& app, Invocation& invocation);

}  // namespace hearth::cli
