#include "nodes/cli/command.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cli/node_status.hpp"
#include "nodes/cli/trust/node_entry.hpp"
#include "nodes/cli/trust/root_commands.hpp"
#include "nodes/cluster/admin/node_list_text.hpp"
#include "nodes/cluster/admin/nodes_file.hpp"
#include "nodes/cluster/roles/roles.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/home/backup/restore.hpp"
#include "nodes/launch/role_settings.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <memory>
#include <set>

namespace hearth::cli {
namespace {

struct NodeFlags {
  std::string role;
  std::string data;
  bool has_data = false;  ///< Whether --data was given, perhaps empty.
  trust::EntryWish entry;
  bool json = false;
};

/// A home whose log was moved aside gets another one, and keeps its keys.
Result<seal::Identity> make(const std::filesystem::path& folder, const std::string& role) {
  if (!is_there(folder / "identity")) {
    return init_node_folder(folder, role);
  }
  auto identity = role == "home" ? begin_home_anew(folder) : Error{ErrorCode::already_exists, ""};
  // Its shares are in the account, and must not come to name other folders.
  if (const auto salted = identity ? backup::draw_id_salt(folder) : Result<void>(); !salted) {
    return salted.error();
  }
  return !identity && identity.error().code == ErrorCode::already_exists
             ? Error{ErrorCode::already_exists, fmt::format("{} has keys already", folder.string())}
             : std::move(identity);
}

Result<void> init(const NodeFlags& flags) {
  const auto absolute = flags.has_data ? absolute_path(flags.data) : configured_folder(flags.role);
  if (!absolute) {
    return absolute.error();
  }
  const auto& folder = absolute.value();
  const auto identity = make(folder, flags.role);
  if (!identity) {
    return identity.error();
  }
  const auto& keys = identity.value().keys;
  if (flags.json) {
    fmt::print("{}\n", json_object({{"role", json_text(flags.role)},
                                    {"id", json_text(to_text(identity.value().id))},
                                    {"signing", json_text(to_text(keys.signing))},
                                    {"exchange", json_text(to_text(keys.exchange))},
                                    {"data", json_text(folder.string())}}));
  } else {
    fmt::print("role      {}\nid        {}\nsigning   {}\nexchange  {}\n", flags.role,
               to_text(identity.value().id), to_text(keys.signing), to_text(keys.exchange));
  }
  return {};
}

/// --data, or the only node of this machine. The nodes of one `hearth serve` count as one.
Result<std::filesystem::path> folder_meant(const NodeFlags& flags) {
  if (flags.has_data) {
    return absolute_path(flags.data);
  }
  const auto found = find_local_nodes({});
  if (!found) {
    return found.error();
  }
  std::set<std::string> folders;
  for (const auto& node : found.value()) {
    const auto above = node.data.parent_path();
    if (node.role != "client") {
      folders.insert(role_folder(above, node.role) == node.data ? above : node.data);
    }
  }
  if (folders.size() == 1) {
    return std::filesystem::path(*folders.begin());
  }
  return Error{ErrorCode::value_invalid,
               folders.empty() ? "--data is required: no node of yours was found on this machine"
                               : fmt::format("--data is required to choose among {}",
                                             fmt::join(folders, ", "))};
}

Result<void> show(const NodeFlags& flags) {
  const auto absolute = folder_meant(flags);
  const auto entry = absolute ? trust::entry_of(absolute.value(), flags.entry) : absolute.error();
  if (!entry) {
    return entry.error();
  }
  fmt::print("{}",
             flags.json ? trust::node_json(entry.value()) + "\n" : trust::block_of(entry.value()));
  return {};
}

Result<void> status(const NodeFlags& flags) {
  const auto folder = folder_meant(flags);
  auto found = folder ? node_status(folder.value()) : folder.error();
  if (!found) {
    return found.error();
  }
  fmt::print("{}", flags.json ? to_json(found.value()) + "\n" : to_table(found.value()));
  return {};
}

Result<void> machine_status(const NodeFlags& flags, Invocation& invocation) {
  const auto nodes = find_local_nodes(flags.data);
  if (!nodes) {
    return nodes.error();
  }
  std::vector<std::string> shown;
  for (const auto& node : nodes.value()) {
    if (node.role == "client") {
      continue;  // The keys of commands, which never run.
    }
    const auto found = node_status(node.data);
    if (!found) {
      return found.error();
    }
    if (!found.value().problems.empty()) {
      invocation.exit_code = static_cast<int>(ExitCode::degraded);
    }
    shown.push_back(flags.json ? to_json(found.value()) : to_line(found.value()));
  }
  if (flags.json) {
    fmt::print("{}\n", json_object({{"nodes", json_array(shown)}}));
  } else if (shown.empty()) {
    fmt::print(
        "Nothing of yours runs here. `hearth start` starts a home, and `hearth up` a demo.\n");
  } else {
    fmt::print("{}", fmt::join(shown, ""));
  }
  return {};
}

}  // namespace

void add_status_command(CLI::App& app, Invocation& invocation) {
  const auto flags = std::make_shared<NodeFlags>();
  auto* command = app.add_subcommand("status", "Say what runs on this machine, and how it is");
  command->add_option("--data", flags->data, "Only the nodes in this data folder");
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback(
      [flags, &invocation] { report(invocation, machine_status(*flags, invocation)); });
}

void add_node_commands(CLI::App& app, Invocation& invocation) {
  auto* group = app.add_subcommand("node", "Make and look at the data folder of a node");
  group->require_subcommand(1);
  auto flags = std::make_shared<NodeFlags>();
  const auto add_data = [flags](CLI::App& command, const char* help) {
    command.add_option("--data", flags->data, help)->each([flags](const std::string&) {
      flags->has_data = true;
    });
  };

  auto* init_command = group->add_subcommand("init", "Make the folder and the keys of a node");
  init_command
      ->add_option("role,--role", flags->role, "directory, super-peer, edge, home or gateway")
      ->required()
      ->check(CLI::IsMember(role_names()));
  add_data(*init_command, "Its data folder [that of the role]");
  init_command->add_flag("--json", flags->json, "Print JSON");
  init_command->callback([flags, &invocation] { report(invocation, init(*flags)); });

  auto* show_command = group->add_subcommand(
      "show", "Print the block of a directory or super-peer for nodes.toml, to be signed");
  add_data(*show_command, "Its data folder [the only one here]");
  show_command->add_option("--region", flags->entry.region, "Its region [that of its settings]");
  show_command
      ->add_option("--control-address", flags->entry.control,
                   "HOST:PORT where others find it [this machine's name, or where it listens]")
      ->expected(1)
      ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
  show_command
      ->add_option(
          "--data-address", flags->entry.data,
          "HOST:PORT where others find a super-peer's data port [on the host of --control-address]")
      ->expected(1)
      ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
  show_command->add_flag("--json", flags->json, "Print JSON");
  show_command->callback([flags, &invocation] { report(invocation, show(*flags)); });

  auto* status_command = group->add_subcommand("status", "Say what a node is and whether it runs");
  add_data(*status_command, "Its data folder [the only one here]");
  status_command->add_flag("--json", flags->json, "Print JSON");
  status_command->callback([flags, &invocation] { report(invocation, status(*flags)); });

  add_drain_commands(*group, invocation);
  add_node_trust_command(*group, invocation);
}

}  // namespace hearth::cli
