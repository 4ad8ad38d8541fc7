// cluster admit|retire

#include "messages/base/result.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cli/support/change_notes.hpp"
#include "nodes/cluster/admin/nodes_file.hpp"
#include "nodes/cluster/admin/server_change.hpp"
#include "nodes/cluster/admin/server_files.hpp"
#include "nodes/cluster/admin/server_folder.hpp"
#include "nodes/cluster/roles/server_overview.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/launch/server_setup_text.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <memory>
#include <unistd.h>

namespace hearth::cli {
namespace {

struct ChangeFlags {
  std::string data;
  std::string joining;  ///< An admission request, or a file of blocks.
  ServerChange change;
  std::string reason;
  bool yes = false;
  bool json = false;
};

Result<LocalDirectory> find_directory(const std::string& data) {
  HEARTH_TRY_VALUE(nodes, find_local_nodes(data));
  std::erase_if(nodes, [](const LocalNode& node) { return node.role != "directory"; });
  if (nodes.size() != 1) {
    return Error{nodes.empty() ? ErrorCode::not_found : ErrorCode::value_invalid,
                 "type this on a server that stays, and name the data folder of its `hearth serve` "
                 "or its directory with --data"};
  }
  const auto& node = nodes.front();
  const auto folder = exports::server_above(node.data).value_or(node.data);
  HEARTH_TRY(check_owner(folder));
  HEARTH_TRY_VALUE(cluster, load_cluster(node.cluster_file));
  HEARTH_TRY_VALUE(filed, load_node_list(node.node_list, cluster));
  return LocalDirectory{folder, node.data, std::move(cluster), std::move(filed)};
}

Result<trust::Nodes> joining_nodes(const std::string& given) {
  if (given != "-" && !given.ends_with(".toml") && !is_there(given)) {
    HEARTH_TRY_VALUE(server, parse_admission_request(given));
    return server.nodes();
  }
  auto file = trust::read_nodes_file(given == "-" ? "/dev/stdin" : given);
  if (!file || !file.value().problems.empty()) {
    return file ? Error{ErrorCode::value_invalid, file.value().problems.front()} : file.error();
  }
  return std::move(file.value().nodes);
}

void print_servers(const LocalDirectory& directory, const trust::Nodes& nodes, bool json) {
  std::vector<std::string> servers;
  for (auto& server : servers_of({0, {}, nodes})) {
    if (!directory.is_of_server()) {
      server.address.port = server.port(ServerEntry::Port::directory);
    }
    servers.push_back(json ? json_text(to_text(server.address)) : to_text(server.address));
  }
  fmt::print("{}\n", json ? json_object({{"servers", json_array(servers)}})
                          : fmt::format("The servers are now: {}", fmt::join(servers, ", ")));
  if (servers.size() == 2) {
    write_stderr("With two servers, account changes need both. Add a third to survive a loss.\n");
  }
}

void print_dns_records(const LocalDirectory& directory, const trust::Nodes& nodes) {
  ServeFlags remembered;
  remembered.data = directory.folder.string();
  const auto own = ServerEdge::choose(remembered);
  if (!own || !own.value().is_on()) {
    return;
  }
  const auto [with_edge, without_edge] = edge_hosts(directory.data, {0, {}, nodes});
  const auto& domain = own.value().service.domain;
  if (with_edge.size() > 1) {
    write_stderr(
        fmt::format("Replace the domain's DNS records with these, or phones depend on one "
                    "server:\n\n    {}\n\n",
                    fmt::join(dns_records(domain, with_edge), "\n    ")));
  }
  if (!without_edge.empty()) {
    write_stderr(fmt::format(
        "warning: no edge runs on {}, so phones cannot connect there. Before you name such a "
        "server in the domain's DNS records, restart it with `--domain {}`.\n",
        fmt::join(without_edge, ", "), domain));
  }
}

std::string subject_of(const trust::NamedChange& named) {
  auto leaving = named.leaving + (named.is_stolen ? ", which was stolen" : "");
  if (named.joining.empty()) {
    return leaving;
  }
  return trust::node_text(named.joining.front()) +
         (leaving.empty() ? "" : " in place of " + leaving);
}

Result<void> run_change(const ChangeFlags& flags) {
  auto change = flags.change;
  HEARTH_TRY_VALUE(directory, find_directory(flags.data));
  if (!flags.joining.empty()) {
    HEARTH_TRY_VALUE(joining, joining_nodes(flags.joining));
    change.named.joining = std::move(joining);
  } else if (change.named.leaving.empty()) {
    return Error{ErrorCode::value_invalid, "the name of the server is empty"};
  }
  const bool may_ask = !flags.json && !flags.yes && !change.is_dry_run;
  change.edges.may_ask = may_ask;
  if (may_ask && ::isatty(STDIN_FILENO) != 0 && ::isatty(STDERR_FILENO) != 0) {
    change.confirm = [] { return agrees("Go on? [y/N] "); };
  } else if (!flags.yes && !change.named.is_stolen) {  // A revocation never waits for a question.
    change.confirm = [] { return false; };
  }
  const auto nodes = change_servers(directory, change);
  if (!nodes || (change.is_dry_run && !flags.json)) {
    return nodes ? Result<void>() : nodes.error();
  }
  if (!change.is_dry_run) {
    note_change(directory.data, change.named.joining.empty() ? "retire" : "admit",
                subject_of(change.named), flags.reason);
  }
  print_servers(directory, nodes.value(), flags.json);
  if (!change.named.joining.empty()) {
    print_dns_records(directory, nodes.value());
  }
  if (change.named.is_stolen) {
    write_stderr(
        "If that node had the invitation or a join token, replace those too "
        "(docs/operating/directories.md#a-nodes-key-was-stolen).\n");
  }
  if (!change.named.joining.empty() && servers_of({0, {}, nodes.value()}).size() > 1 &&
      is_there(directory.folder / exports::saved_edge)) {
    write_stderr(
        "With several servers, the site can neither get nor renew its certificate by itself. Give "
        "each server one of yours, or the link of `hearth invite` stops opening "
        "(docs/operating/edge.md#https-for-the-site).\n");
  }
  return {};
}

CLI::App* add_change_command(CLI::App& cluster, const char* name, const char* help,
                             Invocation& invocation, const std::shared_ptr<ChangeFlags>& flags) {
  auto* command = cluster.add_subcommand(name, help);
  auto& change = flags->change;
  command->add_option("--data", flags->data,
                      "Data folder of a server or directory that stays [the one on this machine]");
  auto* root =
      command->add_option("--root", change.root, "File of a root key [one in the data folder]");
  command
      ->add_option("--offline", change.offline,
                   "File that carries the change to an offline root key, and its signature back")
      ->excludes(root);
  add_keep_edge_option(*command, change.edges.kept);
  add_reason_option(*command, flags->reason);
  command->add_flag("--dry-run", change.is_dry_run, "Only show what would change");
  command->add_flag("--yes", flags->yes, "Confirm the change without a question");
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback([flags, &invocation] { report(invocation, run_change(*flags)); });
  return command;
}

}  // namespace

void add_server_change_commands(CLI::App& cluster, Invocation& invocation) {
  const auto flags = std::make_shared<ChangeFlags>();
  auto& named = flags->change.named;
  const auto* names = "Its HOST, its HOST:PORT, or the first digits of its id";
  const auto* stolen =
      "Remove the old one from the list at once, even without a quorum, and evict "
      "all that joined with a token";

  auto* admit = add_change_command(
      cluster, "admit", "Add a server, directory or super-peer, or replace one", invocation, flags);
  admit
      ->add_option("server", flags->joining,
                   "The request that `hearth serve --join` prints, or a file with the output of "
                   "`hearth node show` (- for standard input)")
      ->required();
  auto* replaced =
      admit->add_option("--replace", named.leaving, fmt::format("The one that leaves. {}", names));
  admit->add_flag("--stolen", named.is_stolen, stolen)->needs(replaced);
  admit->add_flag("--again", named.admits_again, "Also if it has been removed elsewhere since");

  auto* retire = add_change_command(cluster, "retire", "Remove a server, directory or super-peer",
                                    invocation, flags);
  retire->add_option("server", named.leaving, names)->required();
  retire->add_flag("--stolen", named.is_stolen, stolen);
}

}  // namespace hearth::cli
