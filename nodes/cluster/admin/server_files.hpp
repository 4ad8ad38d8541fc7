#pragma once
// What a `hearth serve` remembers besides its accounts, on the way into the exports and back.
// docs/dev/formats/export.md has the stored form.

#include "nodes/cluster/admin/server_entry.hpp"
#include "nodes/cluster/admin/store_folder.hpp"

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli::exports {

inline constexpr const char* saved_edge = "edge.toml";
inline constexpr const char* saved_store = "store.toml";
inline constexpr const char* saved_invitation = "invitation";

/// Contents by file name.
using ServerFiles = std::map<std::string, std::string>;

/// The folder of the `hearth serve` whose directory is in `data`, if it belongs to one.
[[nodiscard]] std::optional<std::filesystem::path> server_above(const std::filesystem::path& data);

/// The files that `server` has now. Errors: those of reading.
[[nodiscard]] Result<ServerFiles> read_server_files(const std::filesystem::path& server);

/// Replaces what `exporter` saved in `folder` before. Only the secret half of `reader` opens it.
[[nodiscard]] Result<void> save_server_files(store::ObjectStore& folder, const ServerFiles& files,
                                             const seal::Identity& exporter,
                                             const ExchangeKey& reader, WallTime now);

struct SavedFiles {
  ServerFiles files;
  std::vector<BadFile> bad;
};

/// Takes each file from the server of `list` at `address`, or else from the one that saved it last.
/// An invitation that `list` no longer accepts is left out. It fails only at an outage.
[[nodiscard]] Result<SavedFiles> load_server_files(store::ObjectStore& folder,
                                                   const seal::NodeList& list,
                                                   const seal::Identity& key,
                                                   const seal::Endpoint& address);

/// Writes those of `files` that `server` lacks, apart from cluster.toml.
[[nodiscard]] Result<void> restore_server_files(const std::filesystem::path& server,
                                                const ServerFiles& files);

/// The one server that takes the place of all lost ones.
struct Successor {
  std::filesystem::path folder;  ///< Locked by the caller.
  seal::Endpoint address;
  std::filesystem::path root;  ///< The file of a root key.
};

/// Makes the keys and the cluster.toml of `successor`, and signs a node list of it alone, which
/// follows `lost`. It is safe to repeat. Errors: those of `sign_nodes` and of writing.
[[nodiscard]] Result<seal::NodeList> rebuild_server(const Successor& successor, Cluster cluster,
                                                    const SignedList& lost,
                                                    const ServerFiles& files, WallTime now);

}  // namespace hearth::cli::exports
