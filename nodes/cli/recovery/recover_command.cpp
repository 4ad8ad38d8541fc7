// cluster recover

#include "messages/seal/root_changes.hpp"
#include "nodes/cli/command.hpp"
#include "nodes/cli/recovery/stopped_folder.hpp"
#include "nodes/cluster/admin/known_edges.hpp"
#include "nodes/cluster/admin/recovery_plan.hpp"
#include "nodes/cluster/admin/recovery_text.hpp"
#include "nodes/cluster/admin/stopped_directory.hpp"
#include "nodes/common/support/config/node_list_file.hpp"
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
  bool even_if_behind = false;
  bool dry_run = false;
  bool json = false;
};

/// What a recovery works on.
struct Survivors {
  Cluster cluster;
  seal::NodeList nodes;
  std::unique_ptr<StoppedDirectory> directory;
  RecoveryPlan plan;
  std::size_t generation = 0;  ///< Of the root keys that signed `nodes`.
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
    const auto directory = open_stopped(folder);
    auto survivor =
        directory ? survivor_of(*directory.value(), cluster) : Result<Survivor>(directory.error());
    if (!survivor) {
      return survivor.error();
    }
    all.push_back(std::move(survivor.value()));
  }
  return all;
}

Result<Survivors> look(const RecoverFlags& flags) {
  const auto options = options_of(flags.folder);
  auto cluster = options ? load_cluster(options.value().cluster) : options.error();
  auto nodes = cluster
                   ? load_current_node_list(options.value().node_list, cluster.value(), wall_now())
                   : cluster.error();
  if (nodes) {
    // The directory starts with the newest list that it has, so no older one may be planned with.
    const auto newest = newest_node_list(nodes.value(), options.value().data, cluster.value());
    if (newest.list.serial != nodes.value().list.serial) {
      return Error{
          ErrorCode::value_invalid,
          fmt::format(
              "the node list has the serial {}, and this directory has followed {} already: "
              "sign a new one over a copy of node_list_newest in its data folder",
              nodes.value().list.serial, newest.list.serial)};
    }
    nodes = newest;
  }
  auto others = nodes ? beside(flags.beside, cluster.value()) : nodes.error();
  auto directory = others ? open_stopped(options.value().data) : others.error();
  auto survivor = directory ? survivor_of(*directory.value(), cluster.value())
                            : Result<Survivor>(directory.error());
  if (!survivor) {
    return survivor.error();
  }
  auto plan = recovery::plan_recovery(cluster.value(), nodes.value().list,
                                      std::move(survivor.value()), others.value());
  if (!plan) {
    return plan.error();
  }
  return Survivors{std::move(cluster.value()), std::move(nodes.value().list),
                   std::move(directory.value()), std::move(plan.value()),
                   seal::generation_of(nodes.value().bytes)};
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

/// Interrupted anywhere, it leaves the groups as they were, or all of them recovered.
Result<void> carry_out(const RecoverFlags& flags, Survivors& scene) {
  auto done = recovery::check_plan(scene.plan, flags.even_if_behind);
  done = done ? confirm_loss(flags.yes_lose, scene.cluster.name) : done;
  // From then on it starts with no list that lets the others in.
  done =
      done ? follow_node_list(scene.directory->data(), scene.cluster, scene.nodes, scene.generation)
           : done;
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
  const bool was_done = recovery::is_done(plan);
  const bool acts = !was_done && !flags.dry_run;
  const auto& data = scene.value().directory->data();
  const auto& nodes = scene.value().nodes;
  const auto kept = choose_edges(known_edges(data), nodes, {flags.kept_edges, acts && !flags.json});
  if (!kept) {
    return kept.error();
  }
  auto carried = acts ? carry_out(flags, scene.value()) : Result<void>();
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
    fmt::print("{}", outcome_text(was_done, acts));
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
  add_keep_edge_option(*command, flags->kept_edges);
  command->add_flag("--dry-run", flags->dry_run, "Only say what would be done, and lost");
  command->add_flag("--json", flags->json, "Print JSON");
  command->callback([flags, &invocation] {
    const auto ended = recover(*flags);
    invocation.exit_code = ended ? static_cast<int>(ended.value()) : report_failure(ended.error());
  });
}

}  // namespace hearth::cli
