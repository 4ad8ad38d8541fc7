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

  /// Whether a root has signed a new list since the token was last proven to every directory.
  [[nodiscard]] bool owes_proof() const { return !unproven_.empty(); }
  /// Proves the token again while the member keeps its place. A super-peer asks every directory. An
  /// edge takes a permit from the first one of the list that answers, because one that is about to
  /// leave comes last. Errors: those of writing the permit.
  [[nodiscard]] Result<void> prove(const std::stop_token& stop);

  /// Takes the configured file's list if that is newer, as after a restore at other addresses.
  void reread_file();
  /// Keeps `signed_list` if it is newer than the known one.
  void learn(const Bytes& signed_list);
  /// Whether the known list has this super-peer as configured, or the signer of this edge's permit.
  [[nodiscard]] bool has_place() const;

  [[nodiscard]] const SignedList& list() const { return known_; }
  [[nodiscard]] const Bytes& permit() const { return permit_; }

 private:
  JoinClient() = default;

  [[nodiscard]] Result<void> ask(fleet::Action action, const std::stop_token& stop);
  [[nodiscard]] Result<fleet::Joined> request(fleet::Action action, const seal::NodeList& asked,
                                              const std::stop_token& stop) const;
  [[nodiscard]] Result<fleet::Joined> ask_one(const seal::ListedNode& directory,
                                              const std::stop_token& stop) const;
  [[nodiscard]] Error explained(const Error& error) const;

  MemberOptions options_;
  Role role_ = Role::none;
  std::string region_;
  std::filesystem::path cluster_folder_;
  std::filesystem::path list_file_;
  Cluster cluster_;
  seal::Identity self_;
  SignedList known_;
  Bytes permit_;
  std::vector<seal::ListedNode> unproven_;  ///< Directories, in the order of the list.
};

}  // namespace hearth::cli
