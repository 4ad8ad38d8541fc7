#pragma once
// The files of a store: a folder that is a mount, or that some tool carries away.
// Errors of every function: those of nodes/support/files.hpp; the detail names the path.

#include "actors/replication/group_export.hpp"
#include "messages/base/result.hpp"
#include "messages/seal/identity.hpp"
#include "messages/seal/node_list.hpp"
#include "nodes/cluster/store_plan.hpp"
#include "nodes/support/node_list_file.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace hearth::cli::exports {

/// The file of a node list, by which is known who may have made an export.
[[nodiscard]] std::string list_name(const seal::NodeList& list);

/// The node lists of `folder` that a root key of `cluster` has signed, newest first.
[[nodiscard]] Result<std::vector<SignedList>> load_lists(const std::filesystem::path& folder,
                                                         const Cluster& cluster);

/// Names of all files of exports in `folder`, in order, also of unfinished ones.
[[nodiscard]] Result<std::vector<std::string>> list_files(const std::filesystem::path& folder);

/// Reads the headers of `files`, which directories of `list` have to have signed, and sealed to
/// `reader`.
[[nodiscard]] Store read_headers(const std::filesystem::path& folder,
                                 const std::vector<std::string>& files, const seal::NodeList& list,
                                 const ExchangeKey& reader);

/// Visits all pieces of `file`, in order. Errors: `decryption_failed` (another key, or changed),
/// `message_malformed` (cut short), or whatever `visit` returned.
[[nodiscard]] Result<void> read_pieces(const std::filesystem::path& folder, const StoredFile& file,
                                       const seal::Identity& key,
                                       const replication::PieceVisitor& visit);

}  // namespace hearth::cli::exports
