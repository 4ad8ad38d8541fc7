#pragma once
// What commands have in common that work on the folder of one directory.

#include "messages/base/result.hpp"
#include "messages/seal/node_list.hpp"
#include "nodes/cluster/admin/stopped_directory.hpp"
#include "nodes/cluster/roles/roles.hpp"

#include <CLI/App.hpp>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>

namespace hearth::cli {

/// Which directory is meant, and what it believes. Empty: as its settings say.
struct FolderFlags {
  std::string data;
  std::string cluster;
  std::string node_list;
};

/// --data, --cluster and --node-list, of a directory that is stopped. `flags` outlives `command`.
void add_stopped_folder_options(CLI::App& command, FolderFlags& flags);

/// Where `hearth directory` would look, too. Errors: `value_invalid`.
[[nodiscard]] Result<NodeOptions> options_of(const FolderFlags& flags);

/// Errors: those of `StoppedDirectory::open`; `in_use` says what to do.
[[nodiscard]] Result<std::unique_ptr<StoppedDirectory>> open_stopped(
    const std::filesystem::path& data);

/// Whether `list`, of `cluster`, names the directory `id` in `data`; if not, `consequence` says
/// what comes of it. Errors: `identity_unknown`.
[[nodiscard]] Result<void> check_listed(const std::string& cluster, const seal::NodeList& list,
                                        const NodeId& id, const std::filesystem::path& data,
                                        std::string_view consequence);

/// Whether people say that the others are gone for good: by the cluster's name, as the flag
/// `yes_lose` or typed. Errors: `value_invalid`.
[[nodiscard]] Result<void> confirm_loss(const std::string& yes_lose, const std::string& cluster);

/// What to say at the end: the directory had become the only voter before, has now, or has not, as
/// it was only rehearsed.
[[nodiscard]] const char* outcome_text(bool was_done, bool is_done_now, bool is_server = false);

}  // namespace hearth::cli
