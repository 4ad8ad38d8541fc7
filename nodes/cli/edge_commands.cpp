// cluster permit-edge

#include "nodes/cli/command.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cluster/admin/edge_domain.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/json_text.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <memory>

namespace hearth::cli {
namespace {

struct PermitFlags {
  std::string edge;
  std::string domain;
  std::string data;
  std::string out;
  bool json = false;
};

/// --data, or else the folder of a directory or super-peer on this machine.
Result<std::filesystem::path> issuer_folder(const PermitFlags& flags) {
  if (!flags.data.empty()) {
    return role_folder(flags.data, "directory");
  }
  const auto nodes = find_local_nodes({});
  if (!nodes) {
    return nodes.error();
  }
  for (const auto& node : nodes.value()) {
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
  const auto service = parse_edge_domain(flags.domain);
  const auto issuer = service ? issuer_folder(flags) : service.error();
  auto issued = issuer ? issue_edge_permit(issuer.value(), *edge, service.value(), flags.out)
                       : issuer.error();
  if (!issued) {
    return issued;
  }
  const auto& [domain, port] = service.value();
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

}  // namespace

void add_permit_edge_command(CLI::App& cluster, Invocation& invocation) {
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
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback([flags, &invocation] { report(invocation, permit_edge(*flags)); });
}

}  // namespace hearth::cli
