// cluster permit-edge|edges

#include "messages/base/result.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cli/support/change_notes.hpp"
#include "nodes/cluster/admin/cluster_client.hpp"
#include "nodes/cluster/admin/edge_domain.hpp"
#include "nodes/cluster/admin/known_edges.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <memory>

namespace hearth::cli {
namespace {

struct PermitFlags {
  std::string edge;
  std::string domain;
  std::string data;
  std::string out;
  std::string reason;
  bool json = false;
};

/// --data, or else the folder of a directory or super-peer on this machine.
Result<std::filesystem::path> issuer_folder(const PermitFlags& flags) {
  if (!flags.data.empty()) {
    return role_folder(flags.data, "directory");
  }
  HEARTH_TRY_VALUE(nodes, find_local_nodes({}));
  for (const auto& node : nodes) {
    if (is_server_role(node.role)) {
      return node.data;
    }
  }
  return Error{ErrorCode::not_found,
               "no directory or super-peer of yours was found: name its folder with --data"};
}

Result<void> permit_edge(const PermitFlags& flags) {
  const auto edge = NodeId::parse(flags.edge);
  if (!edge) {
    return Error{ErrorCode::value_invalid,
                 "an edge's id has 64 hexadecimal digits: `hearth node init edge` and `hearth node "
                 "status` print it on the edge's machine"};
  }
  // A permit is small and begins with its magic. Any other file is somebody's data.
  if (const auto old = read_file(flags.out, 1024);
      is_there(flags.out) &&
      !(old && std::string(old.value().begin(), old.value().end()).starts_with("HEDG"))) {
    return Error{ErrorCode::already_exists,
                 fmt::format("{} exists and is not a permit: give another --out", flags.out)};
  }
  HEARTH_TRY_VALUE(service, parse_edge_domain(flags.domain));
  HEARTH_TRY_VALUE(issuer, issuer_folder(flags));
  HEARTH_TRY(issue_edge_permit(issuer, *edge, service, flags.out));
  const auto& [domain, port] = service;
  note_change(issuer, "permit-edge", fmt::format("{:.8} for {}:{}", flags.edge, domain, port),
              flags.reason);
  fmt::print("{}\n",
             flags.json
                 ? json_object({{"permit", json_text(flags.out)},
                                {"edge", json_text(to_text(*edge))},
                                {"domain", json_text(domain)},
                                {"port", std::to_string(port)}})
                 : fmt::format(
                       "Wrote {}. Copy it into the edge's data folder as `{}`.\nLet "
                       "the DNS names *.{} and {}, and the TCP ports {} and 80, lead to that edge.",
                       flags.out, edge_permit_file, domain, domain, port));
  return {};
}

struct EdgesFlags {
  std::string data;
  std::vector<std::string> kept;
  std::string forgotten;
  std::string reason;
  bool json = false;
};

/// A forgotten edge is shown for as long as its permit holds.
void print_edges(const std::filesystem::path& directory, const seal::NodeList& list, bool json) {
  std::vector<std::string> lines;
  for (const auto& each : known_edges(directory).edges) {
    const auto* signer = list.find(each.issuer);
    if (signer == nullptr && (each.is_forgotten || each.renews_itself)) {
      continue;
    }
    const auto* state = is_there(waiting_permit(directory, each.edge)) ? "waiting"
                        : signer == nullptr                            ? "refused"
                        : each.renews_itself                           ? "automatic"
                                                                       : "valid";
    const auto seen = time_text(WallTime(std::chrono::seconds(each.noted_at)));
    lines.push_back(json
                        ? json_object({{"edge", json_text(to_text(each.edge))},
                                       {"domain", json_text(each.service.domain)},
                                       {"port", std::to_string(each.service.port)},
                                       {"signer", json_text(to_text(each.issuer))},
                                       {"permit", json_text(state)},
                                       {"seen", json_text(seen)}})
                        : fmt::format("{}  {}:{}  {}, signed by {} ({:.8}), seen {:.10}",
                                      to_text(each.edge), each.service.domain, each.service.port,
                                      state, signer == nullptr ? "a former server" : signer->region,
                                      to_text(each.issuer), seen));
  }
  if (json) {
    lines = {json_object({{"edges", json_array(lines)}})};
  } else if (lines.empty()) {
    lines = {"This directory knows no edge."};
  }
  fmt::print("{}\n", fmt::join(lines, "\n"));
}

Result<void> forget_edge(const std::filesystem::path& directory, const std::string& id) {
  HEARTH_TRY_VALUE(known, find_known_edge(known_edges(directory), id));
  const auto file = waiting_permit(directory, known.edge);
  HEARTH_TRY(make_folder(file.parent_path()));
  HEARTH_TRY(write_file(file, std::string_view(), 0644));
  write_stderr("The edge is forgotten. Its permit holds for as long as its signer is listed.\n");
  return {};
}

Result<void> show_edges(const EdgesFlags& flags) {
  HEARTH_TRY_VALUE(client, ClusterClient::find(flags.data));
  const auto directory = client.folders().front();
  if (const auto role = role_of_folder(directory); role && role.value() != "directory") {
    return Error{ErrorCode::wrong_role, "only a directory knows the edges: name one with --data"};
  }
  HEARTH_TRY_VALUE(known, newest_list_at(directory.string(), ""));
  if (!flags.forgotten.empty()) {
    HEARTH_TRY(forget_edge(directory, flags.forgotten));
    note_change(directory, "forget-edge", flags.forgotten, flags.reason);
    return {};
  }
  const auto& list = known.nodes.list;
  if (!flags.kept.empty()) {
    HEARTH_TRY_VALUE(chosen, choose_edges(known_edges(directory), list, {flags.kept}));
    HEARTH_TRY(sign_edges(directory, list, chosen));
    note_change(directory, "keep-edge", fmt::to_string(fmt::join(flags.kept, ", ")), flags.reason);
  }
  print_edges(directory, list, flags.json);
  return {};
}

void add_edges_command(CLI::App& cluster, Invocation& invocation) {
  auto* command =
      cluster.add_subcommand("edges", "List the edges and their signers, or sign an edge anew");
  const auto flags = std::make_shared<EdgesFlags>();
  command->add_option("--data", flags->data,
                      "Data folder of a directory or server [one of yours that runs]");
  add_keep_edge_option(*command, flags->kept);
  command->add_option("--forget", flags->forgotten, "Id of an edge that is gone, or is not yours")
      ->excludes("--keep-edge");
  add_reason_option(*command, flags->reason);
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback([flags, &invocation] { report(invocation, show_edges(*flags)); });
}

}  // namespace

void add_keep_edge_option(CLI::App& command, std::vector<std::string>& kept) {
  command
      .add_option("--keep-edge", kept,
                  "Id of an edge whose permit this directory signs anew. Repeat it for more")
      ->allow_extra_args(false);
}

void add_edge_commands(CLI::App& cluster, Invocation& invocation) {
  add_edges_command(cluster, invocation);
  auto* command = cluster.add_subcommand("permit-edge", "Let an edge serve a domain for browsers");
  const auto flags = std::make_shared<PermitFlags>();
  command->add_option("edge", flags->edge, "The id that `hearth node init edge` printed")
      ->required();
  command
      ->add_option("--domain", flags->domain,
                   "DOMAIN of the homes' names, or DOMAIN:PORT if browsers do not use port 443")
      ->required();
  command->add_option("--out", flags->out, "File to write the permit to")->required();
  command->add_option("--data", flags->data,
                      "Data folder of the directory, super-peer or server that signs [one here]");
  add_reason_option(*command, flags->reason);
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback([flags, &invocation] { report(invocation, permit_edge(*flags)); });
}

}  // namespace hearth::cli
