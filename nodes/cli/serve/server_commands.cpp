// serve, invite, cluster admit|retire

#include "nodes/cli/command.hpp"
#include "nodes/cluster/admin/server_change.hpp"
#include "nodes/common/http/public_url.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/process/system_clock.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/launch/role_settings.hpp"
#include "nodes/launch/serve.hpp"
#include "nodes/launch/server_edge.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <memory>

namespace hearth::cli {
namespace {

struct ServerFlags {
  std::string data;
  std::string server;  ///< An admission request, or an address.
  std::string root;
  std::vector<std::string> kept_edges;
  bool replace = false;
  bool json = false;
};

using ServerTask = Result<void> (*)(ServerFolder&, const ServerFlags&);

/// This user's server, or else that of the systemd unit.
std::string usual_server_folder() {
  const std::string of_unit(system_server_folder);
  const auto own = default_data(ServerFolder::role);
  return !is_there(own) && is_there(of_unit) ? of_unit : own;
}

Result<void> invite(ServerFolder& folder, const ServerFlags& flags) {
  const auto replaced = flags.replace ? folder.replace_invitation() : Result<void>();
  const auto invitation = replaced ? folder.invitation() : replaced.error();
  if (!invitation) {
    return invitation.error();
  }
  const auto line = invitation_text(invitation.value());
  fmt::print("{}\n", flags.json ? json_object({{"invitation", json_text(line)}}) : line);
  ServeFlags remembered;
  remembered.data = flags.data.empty() ? usual_server_folder() : flags.data;
  if (const auto edge = ServerEdge::choose(remembered);
      edge && edge.value().is_on() && !flags.json) {
    const auto& service = edge.value().service;
    write_stderr(
        fmt::format("This link leads a household through download and first run. If it does not "
                    "open, run `hearth cluster check`.\n{}/#{}\n",
                    http::PublicUrl{service.domain, service.port}.text(), line));
  }
  return {};
}

ServerChange server_change(const ServerFlags& flags) {
  return {flags.root,
          SystemClock().now(),
          [](const std::string& step) { write_stderr(step + "\n"); },
          {flags.kept_edges, !flags.json}};
}

Result<void> print_servers(const ServerFolder& folder, const ServerFlags& flags) {
  std::vector<std::string> servers;
  for (const auto& server : servers_of(folder.list())) {
    servers.push_back(flags.json ? json_text(to_text(server.address)) : to_text(server.address));
  }
  fmt::print("{}\n", flags.json ? json_object({{"servers", json_array(servers)}})
                                : fmt::format("The servers are now: {}", fmt::join(servers, ", ")));
  if (servers.size() == 2) {
    write_stderr("With two servers, account changes need both. Add a third to survive a loss.\n");
  }
  return {};
}

Result<void> admit(ServerFolder& folder, const ServerFlags& flags) {
  const auto server = parse_admission_request(flags.server);
  const auto done =
      server ? admit_server(folder, server.value(), server_change(flags)) : server.error();
  return done ? print_servers(folder, flags) : done;
}

Result<void> retire(ServerFolder& folder, const ServerFlags& flags) {
  const auto address = parse_server_address(flags.server);
  const auto done =
      address ? retire_server(folder, address.value(), server_change(flags)) : address.error();
  return done ? print_servers(folder, flags) : done;
}

/// Lets `command` run `task` on the server's folder. The flags live as long as the command.
ServerFlags& bind_task(CLI::App& command, Invocation& invocation, ServerTask task) {
  const auto flags = std::make_shared<ServerFlags>();
  command.add_option("--data", flags->data, "Data folder of `hearth serve` on this machine");
  command.add_flag("--json", flags->json, "Print JSON");
  command.callback([flags, task, &invocation] {
    auto folder = ServerFolder::open(flags->data.empty() ? usual_server_folder() : flags->data);
    report(invocation, folder ? task(folder.value(), *flags) : folder.error());
  });
  return *flags;
}

}  // namespace

void add_serve_commands(CLI::App& app, Invocation& invocation) {
  auto* command = app.add_subcommand("serve", "Run a server that households join by invitation");
  const auto flags = std::make_shared<ServeFlags>();
  flags->data = default_data(ServerFolder::role);
  command->add_option("--public", flags->address,
                      "HOST at which households reach it, or HOST:PORT with the first of its three "
                      "ports [24372]. Remembered");
  command->add_option("--domain", flags->domain,
                      "Also run an edge, so that browsers reach homes at NAME.DOMAIN; `off` "
                      "removes it. Remembered");
  command->add_option("--edge-port", flags->edge_port, "Port of the homes' URLs [443]. Remembered")
      ->check(CLI::Range(1, 65535));
  command->add_option("--edge-listen", flags->edge_listen,
                      "PORT or IP:PORT where the edge listens [--edge-port]. Remembered");
  command->add_option("--site-listen", flags->site_listen,
                      "PORT or IP:PORT for short addresses, or `off` [80, if the edge has port "
                      "443]. Remembered");
  command
      ->add_option("--trusted-proxy", flags->proxies,
                   "Address or CIDR range of a proxy that sends the PROXY protocol to the edge, or "
                   "`off`. Repeat it for more. Remembered")
      ->delimiter(',')
      ->allow_extra_args(false);
  command->add_option("--data", flags->data, "Folder of its keys and accounts")
      ->capture_default_str();
  command->add_option("--store", flags->store,
                      "Folder or s3://BUCKET/PREFIX for avatars, packages and events [`store` in "
                      "its data folder]. Remembered");
  command->add_option("--invite-file", flags->invite_file,
                      "File to write the invitation to, once it serves");
  command->add_option(
      "--join", flags->invitation,
      "Invitation of a running server, to join its cluster instead of founding one");
  command->add_option("--region", flags->region, "Name of its region [one of its own]");
  command->add_option("--log-level", flags->log_level, "How much to log [info]")
      ->check(CLI::IsMember({"debug", "info", "warning", "error", "off"}));
  command->add_flag("--json", flags->json, "Print ports and invitation as JSON");
  command->callback([flags, &invocation] {
    const auto ended = serve(*flags);
    invocation.exit_code = ended ? ended.value() : report_failure(ended.error());
  });

  auto* inviting = app.add_subcommand("invite", "Print the invitation of this server");
  inviting->add_flag(
      "--replace", bind_task(*inviting, invocation, invite).replace,
      "Make a new one. The old one creates no more accounts; existing accounts stay");
}

void add_server_change_commands(CLI::App& cluster, Invocation& invocation) {
  const auto add = [&](const char* name, const char* help, const char* argument, ServerTask task) {
    auto* command = cluster.add_subcommand(name, help);
    auto& flags = bind_task(*command, invocation, task);
    command->add_option("server", flags.server, argument)->required();
    command->add_option("--root", flags.root, "File of a root key [one in the data folder]");
    if (task == retire) {
      add_keep_edge_option(*command, flags.kept_edges);
    }
  };
  add("admit", "Let another `hearth serve` join the cluster",
      "The request that `hearth serve --join` prints", admit);
  add("retire", "Take a `hearth serve` out of the cluster", "Its --public address", retire);
}

}  // namespace hearth::cli
