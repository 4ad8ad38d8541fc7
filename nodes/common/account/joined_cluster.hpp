#pragma once

#include "messages/seal/node_list.hpp"
#include "nodes/common/support/config/invitation.hpp"

#include <filesystem>
#include <stop_token>

namespace hearth::cli::account {

/// Makes the data folder `folder` remember the cluster of `invitation`: cluster.toml, a node list
/// and the invitation itself. A folder that knows the cluster only takes the new invitation, and
/// needs no network. Errors: `wrong_role` (the folder belongs to another cluster), those of
/// `fetch_cluster` and of writing.
[[nodiscard]] Result<void> join_cluster(const Invitation& invitation,
                                        const std::filesystem::path& folder,
                                        const std::stop_token& stop = {});

/// Undoes `join_cluster` in a folder whose device has not come into an account there.
void forget_cluster(const std::filesystem::path& folder);

/// Whether `signed_list` names one of `roots`, in its chain or else among `pinned`. Anybody can
/// make such a list, so this only tells a mistaken invitation from one worth asking the owner
/// about.
[[nodiscard]] bool claims_descent(BytesView signed_list, const std::vector<SigningKey>& pinned,
                                  const std::vector<SigningKey>& roots);

/// Errors: `wrong_role` unless the roots of `cluster_file`, which `folder` goes by, are those of
/// `invitation` or have signed the change to them.
[[nodiscard]] Result<void> check_same_cluster(const Invitation& invitation,
                                              const std::filesystem::path& cluster_file,
                                              const std::filesystem::path& folder);

/// The proof with which `device` opens an account, from the invitation kept in `folder`. It is zero
/// where anybody may sign up. Errors: `not_allowed` (no invitation, or one that was replaced).
[[nodiscard]] Result<Signature> sign_up_proof(const seal::NodeList& nodes,
                                              const std::filesystem::path& folder,
                                              const NodeId& device);

}  // namespace hearth::cli::account
