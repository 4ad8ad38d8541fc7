#pragma once

#include "actors/fleet/join_machine.hpp"
#include "nodes/cluster/fleet/fleet_options.hpp"
#include "nodes/common/process/node_options.hpp"
#include "nodes/common/support/config/node_list_file.hpp"

#include <stop_token>

namespace hearth::cli {

/// JoinClient asks the directories for a super-peer's place in the node list or for an edge's
/// permit. Each request blocks for some seconds at most, and uses a link and keys of its own. Use
/// it on one thread at a time.
class JoinClient {
 public:
  /// Reads the cluster's files, and makes the data folder and keys if they are missing.
  /// Errors: those of the files and of `init_node_folder`; `value_invalid` (no token, or the list
  /// is not delegated).
  [[nodiscard]] static Result<JoinClient> open(const NodeOptions& node, MemberOptions options,
                                               Role role);

  /// Downloads the newest list, and asks for a place unless that list already grants one. An edge's
  /// permit is stored. Errors: as `fleet::JoinMachine`, with cause and remedy.
  [[nodiscard]] Result<void> join(const std::stop_token& stop);
  /// Takes a super-peer out of the list. Errors: as `join`.
  [[nodiscard]] Result<void> leave();

  /// Keeps `signed_list` if it is newer than the known one.
  void learn(const Bytes& signed_list);
  /// Whether the known list has this super-peer as configured, or the signer of this edge's permit.
  [[nodiscard]] bool has_place() const;

  [[nodiscard]] const SignedList& list() const { return known_; }
  [[nodiscard]] const Bytes& permit() const { return permit_; }

 private:
  JoinClient() = default;

  [[nodiscard]] Result<void> ask(fleet::Action action, const std::stop_token& stop);
  [[nodiscard]] Error explained(const Error& error) const;

  MemberOptions options_;
  Role role_ = Role::none;
  std::string region_;
  std::filesystem::path cluster_folder_;
  Cluster cluster_;
  seal::Identity self_;
  SignedList known_;
  Bytes permit_;
};

}  // namespace hearth::cli
