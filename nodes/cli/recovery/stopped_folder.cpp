#include "nodes/cli/recovery/stopped_folder.hpp"

#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "nodes/launch/role_settings.hpp"

#include <fmt/format.h>
#include <unistd.h>
#include <utility>

namespace hearth::cli {

void add_stopped_folder_options(CLI::App& command, FolderFlags& flags) {
  command.add_option("--data", flags.data, "Data folder of the directory, which is stopped")
      ->required();
  command.add_option("--cluster", flags.cluster, "[that of the directory's settings]");
  command.add_option("--node-list", flags.node_list,
                     "The newest, which names none of the lost [likewise]");
}

Result<NodeOptions> options_of(const FolderFlags& flags) {
  auto sources = sources_of("directory");
  if (!flags.data.empty()) {
    const auto data = role_folder(flags.data, "directory");
    sources.flags["node.data"] = {data.string()};
    // `hearth serve` and `hearth up` keep the cluster's files above a directory's folder.
    const auto above = (data / "..").lexically_normal();
    if (const auto holder = role_of_folder(above);
        holder && (holder.value() == "server" || holder.value() == "up")) {
      sources.flags["node.cluster"] = {(above / "cluster.toml").string()};
      sources.flags["node.node_list"] = {(above / "node_list").string()};
    }
  }
  if (!flags.cluster.empty()) {
    sources.flags["node.cluster"] = {flags.cluster};
  }
  if (!flags.node_list.empty()) {
    sources.flags["node.node_list"] = {flags.node_list};
  }
  const auto settings = load_settings(schema_of("directory"), sources);
  const auto options =
      settings ? directory_options(settings.value()) : Result<DirectoryOptions>(settings.error());
  return options ? Result<NodeOptions>(options.value().node) : options.error();
}

Result<std::unique_ptr<StoppedDirectory>> open_stopped(const std::filesystem::path& data) {
  auto directory = StoppedDirectory::open(data);
  return !directory && directory.error().code == ErrorCode::in_use
             ? Error{ErrorCode::in_use, directory.error().detail + ": stop the directory first"}
             : std::move(directory);
}

Result<void> check_listed(const std::string& cluster, const seal::NodeList& list, const NodeId& id,
                          const std::filesystem::path& data, std::string_view consequence) {
  const auto* entry = list.find(id);
  return entry != nullptr && entry->role == Role::directory
             ? Result<void>()
             : Error{ErrorCode::identity_unknown,
                     fmt::format("the node list of {} does not name {}, the directory in {}: {}",
                                 cluster, to_text(id), data.string(), consequence)};
}

Result<void> confirm_loss(const std::string& yes_lose, const std::string& cluster) {
  auto name = yes_lose;
  if (name.empty() && ::isatty(STDIN_FILENO) != 0) {
    name = typed_answer("What is lost is lost for good. Type the cluster's name to go on: ");
  }
  return name == cluster
             ? Result<void>()
             : Error{ErrorCode::value_invalid,
                     "nothing was changed: --yes-lose NAME, with the name of the cluster, confirms "
                     "that the others are gone for good"};
}

const char* outcome_text(bool was_done, bool is_done_now, bool is_server) {
  if (was_done) {
    return "nothing to do\n";
  }
  if (is_done_now && is_server) {
    return "done: this server is the only one\nnext: start it, then add other servers with empty "
           "folders and `hearth cluster admit`.\nNever start the lost ones again.\n";
  }
  return is_done_now
             ? "done: this directory is the only voter of every group\n"
               "next: start it, `hearth cluster status`, then `hearth cluster member add` for each "
               "other directory.\nNever start the lost ones again, and never sign their ids in "
               "again.\n"
             : "nothing was changed\n";
}

}  // namespace hearth::cli
