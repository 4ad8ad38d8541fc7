// cluster recover

#include "messages/seal/root_changes.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/recovery/stopped_folder.hpp"
#include "nodes/cli/support/change_notes.hpp"
#include "nodes/cluster/admin/known_edges.hpp"
#include "nodes/cluster/admin/list_signing.hpp"
#include "nodes/cluster/admin/recovery_plan.hpp"
#include "nodes/cluster/admin/recovery_text.hpp"
#include "nodes/cluster/admin/server_files.hpp"
#include "nodes/cluster/admin/server_folder.hpp"
#include "nodes/cluster/admin/signing_record.hpp"
#include "nodes/cluster/admin/stopped_directory.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>
#include <chrono>
#include <filesystem>
#include <fmt/format.h>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace hearth::cli {
namespace {

using recovery::RecoveryPlan;
using recovery::Survivor;

constexpr std::size_t evidence_bytes_max = std::size_t{64} << 20U;

struct RecoverFlags {
  FolderFlags folder;
  std::vector<std::string> beside;
  std::vector<std::string> kept_edges;
  std::string yes_lose;
  std::string root;
  std::string reason;
  bool even_if_behind = false;
  bool dry_run = false;
  bool json = false;
};

/// What a recovery works on.
struct Survivors {
  Cluster cluster;
  SignedList nodes;
  std::unique_ptr<StoppedDirectory> directory;
  RecoveryPlan plan;
  bool is_filed = true;  ///< The folder has `nodes` already.
};

Result<Survivor> survivor_of(const StoppedDirectory& directory, const Cluster& cluster) {
  auto remains = directory.remains(cluster.groups);
  return remains ? Result<Survivor>(
                       Survivor{directory.data(), directory.id(), std::move(remains.value())})
                 : remains.error();
}

/// Each is let go again: it is only looked at.
Result<std::vector<Survivor>> beside(const std::vector<std::string>& folders,
                                     const Cluster& cluster) {
  std::vector<Survivor> all;
  for (const auto& folder : folders) {
    const auto directory = open_stopped(role_folder(folder, "directory"));
    auto survivor =
        directory ? survivor_of(*directory.value(), cluster) : Result<Survivor>(directory.error());
    if (!survivor) {
      return survivor.error();
    }
    all.push_back(std::move(survivor.value()));
  }
  return all;
}

/// The list that the operator has signed beforehand.
Result<SignedList> given_list(const NodeOptions& options, const Cluster& cluster) {
  HEARTH_TRY_VALUE(filed, load_current_node_list(options.node_list, cluster, wall_now()));
  // The directory starts with the newest list that it has, so no older one may be planned with.
  auto newest = newest_node_list(filed, options.data, cluster);
  if (newest.list.serial != filed.list.serial) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("the node list has the serial {}, and this directory has followed {} "
                             "already: sign a new one over a copy of node_list_newest in its data "
                             "folder. For a `hearth serve`, give --root instead",
                             filed.list.serial, newest.list.serial)};
  }
  return newest;
}

/// Signs and shows the list of this server alone. It stays in memory until the loss is confirmed.
Result<SignedList> list_without_others(const NodeOptions& options, const Cluster& cluster,
                                       const std::string& root_file) {
  const auto server = exports::server_above(options.data);
  if (!server) {
    return Error{ErrorCode::value_invalid,
                 "--root is for the folder of a `hearth serve`: for a directory that runs by "
                 "itself, sign the list first (docs/operating/quorum_loss.md)"};
  }
  HEARTH_TRY(check_owner(*server));
  HEARTH_TRY_VALUE(filed, load_node_list(options.node_list, cluster));
  const auto newest = refresh_node_list(newest_node_list(filed, options.data, cluster), cluster,
                                        *server, Refresh::thorough);
  HEARTH_TRY_VALUE(root, trust::load_root(root_file, cluster, newest.bytes));
  HEARTH_TRY_VALUE(directory, load_identity(options.data / "identity"));
  HEARTH_TRY_VALUE(super_peer, load_identity(*server / "super-peer" / "identity"));
  HEARTH_TRY_VALUE(
      next, recovery::list_of_survivor(newest, directory.id, super_peer.keys, root, wall_now()));
  if (next.bytes != newest.bytes) {
    write_stderr("The node list changes:\n" +
                 trust::change_text(trust::signed_nodes(newest, false), next.list.nodes,
                                    trust::vouched_nodes(*server, newest)));
  }
  return next;
}

Result<Survivors> look(const RecoverFlags& flags) {
  HEARTH_TRY_VALUE(options, options_of(flags.folder));
  HEARTH_TRY_VALUE(cluster, load_cluster(options.cluster));
  HEARTH_TRY_VALUE(nodes, flags.root.empty() ? given_list(options, cluster)
                                             : list_without_others(options, cluster, flags.root));
  HEARTH_TRY_VALUE(others, beside(flags.beside, cluster));
  HEARTH_TRY_VALUE(directory, open_stopped(options.data));
  HEARTH_TRY_VALUE(survivor, survivor_of(*directory, cluster));
  HEARTH_TRY_VALUE(plan, recovery::plan_recovery(cluster, nodes.list, std::move(survivor), others));
  const auto filed = load_node_list(options.node_list, cluster);
  const bool is_filed = filed && filed.value().list.serial == nodes.list.serial;
  return Survivors{std::move(cluster), std::move(nodes), std::move(directory), std::move(plan),
                   is_filed};
}

Result<void> keep_evidence(const Survivors& scene) {
  const auto path = scene.directory->data() / "recovered";
  auto bytes = read_file(path, evidence_bytes_max);
  if (!bytes && bytes.error().code != ErrorCode::not_found) {
    return bytes.error();
  }
  auto text = bytes ? std::string(bytes.value().begin(), bytes.value().end()) : std::string();
  return write_file(path, text + recovery::evidence_line(scene.plan, wall_now()), 0600);
}

Result<void> file_list(const Survivors& scene) {
  const auto server = exports::server_above(scene.directory->data()).value_or("");
  HEARTH_TRY(write_file(server / "node_list", scene.nodes.bytes, 0644));
  return trust::record_nodes(server, scene.nodes.list.nodes,
                             trust::vouched_nodes(server, scene.nodes));
}

/// Interrupted anywhere, it leaves the groups as they were, or all of them recovered.
Result<void> carry_out(const RecoverFlags& flags, Survivors& scene) {
  auto done = recovery::check_plan(scene.plan, flags.even_if_behind);
  done = done ? confirm_loss(flags.yes_lose, scene.cluster.name) : done;
  // From then on it starts with no list that lets the others in.
  done = done && !flags.root.empty() ? file_list(scene) : done;
  done = done ? follow_node_list(scene.directory->data(), scene.cluster, scene.nodes.list,
                                 seal::generation_of(scene.nodes.bytes))
              : done;
  if (recovery::is_done(scene.plan)) {
    return done;
  }
  done = done ? keep_evidence(scene) : done;
  return done ? scene.directory->write(recovery::appends_of(scene.plan)) : done;
}

Result<ExitCode> recover(const RecoverFlags& flags) {
  auto scene = look(flags);
  if (!scene) {
    return scene.error();
  }
  const auto& plan = scene.value().plan;
  if (!flags.json) {
    fmt::print("{}", recovery::plan_text(plan));
    static_cast<void>(flush_stdout());
  }
  // A server that is the only voter may still have to lock out others, whose admission had begun.
  const bool was_done = recovery::is_done(plan) && scene.value().is_filed;
  const bool acts = !was_done && !flags.dry_run;
  const auto& data = scene.value().directory->data();
  const auto& nodes = scene.value().nodes.list;
  const auto kept = choose_edges(known_edges(data), nodes, {flags.kept_edges, acts && !flags.json});
  if (!kept) {
    return kept.error();
  }
  auto carried = acts ? carry_out(flags, scene.value()) : Result<void>();
  if (carried && acts) {
    note_change(data, "recover", "makes this directory the only voter", flags.reason);
  }
  if (carried && !flags.dry_run) {
    carried = sign_edges(data, nodes, kept.value(), std::nullopt);
  }
  if (flags.json) {
    fmt::print("{}\n", recovery::plan_json(plan, was_done || (acts && carried.ok())));
  }
  if (!carried) {
    return carried.error();
  }
  if (!flags.json) {
    fmt::print("{}", outcome_text(was_done, acts, exports::server_above(data).has_value()));
  }
  return ExitCode::ok;
}

}  // namespace

void add_recover_command(CLI::App& cluster, Invocation& invocation) {
  auto* command = cluster.add_subcommand(
      "recover",
      "When a majority of the directories is lost for good: make a stopped one that is left the "
      "only voter. What it does not have is lost");
  const auto flags = std::make_shared<RecoverFlags>();
  add_stopped_folder_options(*command, flags->folder);
  command
      ->add_option("--beside", flags->beside,
                   "Data folder of another one that is left: none of them may have more")
      ->expected(1)
      ->multi_option_policy(CLI::MultiOptionPolicy::TakeAll);
  command->add_flag("--even-if-behind", flags->even_if_behind,
                    "Go on although one of those has more");
  command->add_option("--yes-lose", flags->yes_lose,
                      "Name of the cluster: the others are gone for good [asks on a terminal]");
  command
      ->add_option("--root", flags->root,
                   "File of a root key: for a `hearth serve`, also sign the list that locks all "
                   "other servers out")
      ->excludes("--node-list");
  add_keep_edge_option(*command, flags->kept_edges);
  add_reason_option(*command, flags->reason);
  command->add_flag("--dry-run", flags->dry_run, "Only say what would be done, and lost");
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback([flags, &invocation] {
    const auto ended = recover(*flags);
    invocation.exit_code = ended ? static_cast<int>(ended.value()) : report_failure(ended.error());
  });
}

}  // namespace hearth::cli
