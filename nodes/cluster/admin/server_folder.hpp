#pragma once

#include "nodes/cluster/admin/server_entry.hpp"
#include "nodes/common/support/config/cluster_file.hpp"
#include "nodes/common/support/config/invitation.hpp"
#include "nodes/common/support/config/node_list_file.hpp"

#include <filesystem>
#include <optional>
#include <vector>

namespace hearth::cli {

/// Files that another user wrote in a data folder, root included, would be unreadable for its
/// server. Errors: `not_allowed`.
[[nodiscard]] Result<void> check_owner(const std::filesystem::path& path);

/// ServerFolder is the data folder of `hearth serve`, and the changes to the node list that are
/// made there. A change is written to the file `node_list`; the server's processes follow that file
/// and spread it. It takes no lock, so that commands can use it while the server runs.
class ServerFolder {
 public:
  static constexpr const char* role = "server";

  /// Whether `found` or `join` was completed in `path`.
  [[nodiscard]] static bool is_set_up(const std::filesystem::path& path);

  /// Makes root keys, an invitation and a delegated list of `server` alone.
  [[nodiscard]] static Result<void> found(const std::filesystem::path& path,
                                          const ServerEntry& server, WallTime now);

  /// Takes over the cluster of `invitation`, in which the server is not listed yet.
  [[nodiscard]] static Result<void> join(const std::filesystem::path& path,
                                         const Invitation& invitation);

  /// Reads the folder, and asks the running servers and those at `more` for a newer list. It writes
  /// nothing. Errors: `not_found`, `not_allowed` (the folder is another user's), those of reading.
  [[nodiscard]] static Result<ServerFolder> read(const std::filesystem::path& path,
                                                 const std::vector<seal::Endpoint>& more = {});
  /// `read`, then `store_list`.
  [[nodiscard]] static Result<ServerFolder> open(const std::filesystem::path& path);

  /// Writes the list that `read` has found into the folder.
  [[nodiscard]] Result<void> store_list() const;
  /// Stores the addresses of `given`, and its secret unless the folder has the current one.
  /// Errors: those of `join_cluster`.
  [[nodiscard]] Result<void> keep_invitation(Invitation given) const;

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  [[nodiscard]] const seal::NodeList& list() const { return nodes_.list; }
  [[nodiscard]] const SignedList& signed_list() const { return nodes_; }
  [[nodiscard]] const Cluster& cluster() const { return cluster_; }
  [[nodiscard]] std::optional<ServerEntry> find(const NodeId& directory) const;

  /// The files of the root keys in force that are still in the folder.
  [[nodiscard]] std::vector<std::filesystem::path> root_files() const;

  /// Shows and signs the list in which this server is `self`, with the root key in `root`.
  [[nodiscard]] Result<void> sign_own_entry(const ServerEntry& self,
                                            const std::filesystem::path& root, WallTime now);

  /// Lists the super-peer of `server` in place of the one before. Needs no root key.
  [[nodiscard]] Result<void> replace_super_peer(const ServerEntry& server);

  /// With the addresses of the present servers. Errors: `not_found` (replaced on another server).
  [[nodiscard]] Result<Invitation> invitation() const;

  /// Draws a new sign-up secret, and waits until a running directory here refuses the old one.
  [[nodiscard]] Result<void> replace_invitation();

 private:
  ServerFolder(std::filesystem::path path, Cluster cluster, SignedList nodes);

  [[nodiscard]] Result<void> amend(seal::NodeList amended);
  [[nodiscard]] Result<void> wait_until_followed(const SignedList& before) const;

  std::filesystem::path path_;
  Cluster cluster_;
  SignedList nodes_;
};

}  // namespace hearth::cli
