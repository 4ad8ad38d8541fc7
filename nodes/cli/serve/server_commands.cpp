// serve, invite

#include "messages/base/result.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/support/change_notes.hpp"
#include "nodes/cluster/admin/server_folder.hpp"
#include "nodes/common/http/public_url.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/support/files/files.hpp"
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
  std::string reason;
  bool replace = false;
  bool json = false;
};

/// This user's server, or else that of the systemd unit.
std::string usual_server_folder() {
  const std::string of_unit(system_server_folder);
  const auto own = default_data(ServerFolder::role);
  return !is_there(own) && is_there(of_unit) ? of_unit : own;
}

Result<void> invite(ServerFolder& folder, const ServerFlags& flags) {
  if (flags.replace) {
    HEARTH_TRY(folder.replace_invitation());
    note_change(folder.path(), "invite", "replaces the invitation", flags.reason);
  }
  HEARTH_TRY_VALUE(invitation, folder.invitation());
  const auto line = invitation_text(invitation);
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

void add_admin_options(CLI::App& command, ServeFlags& flags) {
  command
      .add_option("--admin", flags.admin,
                  "IP address of the admin ports, for Prometheus. They have no password, so give "
                  "one in a private network")
      ->capture_default_str();
  command
      .add_option(
          "--admin-host", flags.admin_hosts,
          "Further HOST[:PORT] of the admin ports, such as a DNS name or the other end of a "
          "tunnel. Repeat it for more")
      ->delimiter(',')
      ->allow_extra_args(false);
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
  add_admin_options(*command, *flags);
  command->add_option("--log-level", flags->log_level, "How much to log [info]")
      ->check(CLI::IsMember({"debug", "info", "warning", "error", "off"}));
  command->add_flag("--json", flags->json,
                    "Print ports and invitation as JSON, and before them any request to admit");
  command->callback([flags, &invocation] {
    const auto ended = serve(*flags);
    invocation.exit_code = ended ? ended.value() : report_failure(ended.error());
  });

  auto* inviting = app.add_subcommand("invite", "Print the invitation of this server");
  const auto asked = std::make_shared<ServerFlags>();
  inviting->add_option("--data", asked->data, "Data folder of `hearth serve` on this machine");
  inviting->add_flag("--json", asked->json, "Print JSON");
  inviting->add_flag(
      "--replace", asked->replace,
      "Make a new one. The old one creates no more accounts; existing accounts stay");
  add_reason_option(*inviting, asked->reason);
  inviting->callback([asked, &invocation] {
    auto folder = ServerFolder::open(asked->data.empty() ? usual_server_folder() : asked->data);
    report(invocation, folder ? invite(folder.value(), *asked) : folder.error());
  });
}

}  // namespace hearth::cli
