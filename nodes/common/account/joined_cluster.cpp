#include "nodes/common/account/joined_cluster.hpp"

#include "messages/seal/root_changes.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/support/files/files.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::cli::account {

bool claims_descent(BytesView signed_list, const seal::RootKeys& pinned,
                    const seal::RootKeys& roots) {
  return std::ranges::any_of(seal::root_history(signed_list, pinned), [&roots](const auto& each) {
    return std::ranges::find_first_of(each, roots) != each.end();
  });
}

Result<void> check_same_cluster(const Invitation& invitation,
                                const std::filesystem::path& cluster_file,
                                const std::filesystem::path& folder) {
  const auto known = load_cluster(cluster_file);
  if (!known || fingerprint_of(known.value().roots) == invitation.roots) {
    return known ? Result<void>() : known.error();
  }
  const auto& roots = known.value().roots;
  const auto filed = load_node_list(cluster_file.parent_path() / "node_list", known.value());
  const auto held = filed ? newest_node_list(filed.value(), folder, known.value()).bytes : Bytes();
  const auto history = seal::root_history(held, roots);
  if (is_pinned_in(invitation, history)) {
    return {};
  }
  const auto fetched = fetch_cluster(invitation);
  if (fetched &&
      claims_descent(fetched.value().nodes.bytes, fetched.value().cluster.roots, roots)) {
    const auto& offered = fetched.value().nodes;
    if (seal::generation_of(offered.bytes) > 0 && seal::continues_roots(offered.bytes, held) &&
        seal::verify_root_changes(offered.bytes, roots)) {
      return store_node_list(folder, offered);
    }
    return Error{
        ErrorCode::wrong_role,
        fmt::format("{} trusts the root keys {}, which have not signed the change to the "
                    "invitation's keys {}: if the service's operator confirms the new "
                    "ones, type `hearth node trust INVITATION` here, which keeps everything",
                    folder.string(), to_text(fingerprint_of(history.back())),
                    to_text(invitation.roots))};
  }
  return Error{ErrorCode::wrong_role,
               fmt::format("{} belongs to the cluster {}, and the invitation is for another one: "
                           "move that folder aside, or use another folder",
                           folder.string(), known.value().name)};
}

Result<void> join_cluster(const Invitation& invitation, const std::filesystem::path& folder,
                          const std::stop_token& stop) {
  const auto cluster_file = folder / "cluster.toml";
  if (is_there(cluster_file)) {
    HEARTH_TRY(check_same_cluster(invitation, cluster_file, folder));
    return save_invitation(folder, invitation);
  }
  HEARTH_TRY_VALUE(fetched, fetch_cluster(invitation, stop));
  const auto& [cluster, nodes] = fetched;
  HEARTH_TRY(follow_node_list(folder, cluster, nodes.list, seal::generation_of(nodes.bytes)));
  HEARTH_TRY(write_file(folder / "node_list", nodes.bytes, 0644));
  HEARTH_TRY(save_invitation(folder, invitation));
  return save_cluster(cluster_file, cluster);  // Last: it says that all is there.
}

void forget_cluster(const std::filesystem::path& folder) {
  for (const auto* file :
       {"cluster.toml", "invitation", "node_list", "node_list_followed", "node_list_newest"}) {
    std::error_code ignored;
    std::filesystem::remove(folder / file, ignored);
  }
}

Result<Signature> sign_up_proof(const seal::NodeList& nodes, const std::filesystem::path& folder,
                                const NodeId& device) {
  if (nodes.sign_up_key.is_zero()) {
    return Signature{};
  }
  const auto invitation = load_invitation(folder);
  if (!invitation) {
    return Error{ErrorCode::not_allowed,
                 "this server creates accounts only by invitation: ask its owner for one, and give "
                 "it with --join"};
  }
  if (seal::sign_up_key_of(invitation.value().secret) != nodes.sign_up_key) {
    return Error{ErrorCode::not_allowed,
                 "this invitation was replaced or is mistyped, so it cannot create an account: ask "
                 "the server's owner for the current one, and give it with --join"};
  }
  return seal::prove_sign_up(invitation.value().secret, device);
}

}  // namespace hearth::cli::account
