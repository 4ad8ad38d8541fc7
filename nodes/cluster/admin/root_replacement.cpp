#include "nodes/cluster/admin/root_replacement.hpp"

#include "messages/seal/join_token.hpp"
#include "messages/seal/root_changes.hpp"
#include "nodes/cluster/admin/change_plan.hpp"
#include "nodes/cluster/admin/list_signing.hpp"
#include "nodes/cluster/admin/nodes_file.hpp"
#include "nodes/cluster/admin/signing_record.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"

#include <algorithm>

namespace hearth::cli::trust {
namespace {

Result<void> load_present_keys(const RootOrder& order, RootPlan& plan) {
  for (const auto& path : {order.removed, order.kept}) {
    HEARTH_TRY_VALUE(key, load_root(path, plan.cluster, plan.newest.bytes));
    plan.present.push_back(std::move(key));
  }
  if (plan.present.front().keys == plan.present.back().keys) {
    return Error{ErrorCode::value_invalid,
                 "both files hold the same key, and one key cannot change the root keys: give the "
                 "other one with --root, or use --lost-keys"};
  }
  return {};
}

Result<void> choose_nodes(const RootOrder& order, const SignedList& own, RootPlan& plan) {
  const auto newest = signed_nodes(plan.newest, is_server_folder(order.folder));
  const ListReview review{newest, newest, vouched_nodes(order.folder, own),
                          running_directories(order.folder)};
  const auto file = order.nodes.empty() ? NodesFile{} : read_nodes_file(order.nodes);
  if (!file || !file.value().problems.empty()) {
    return file ? Error{ErrorCode::value_invalid, file.value().problems.front()} : file.error();
  }
  // A file is the operator's decision about every node but a running voter.
  auto merged = order.nodes.empty() ? merge_nodes(review, order.decisions)
                                    : reconcile_nodes(file.value().nodes, review, order.decisions);
  plan.next.nodes = std::move(merged.nodes);
  plan.undecided = std::move(merged.undecided);
  if (!plan.undecided.empty()) {
    return {};
  }
  const auto server = load_identity(order.folder / "directory" / "identity");
  if (server ? plan.next.find(server.value().id) == nullptr
             : std::ranges::none_of(plan.next.nodes.get(), is_directory)) {
    return Error{
        ErrorCode::value_invalid,
        "the new list would lack this cluster's directory: name your servers with --nodes"};
  }
  return seal::check_node_list(plan.next);
}

}  // namespace

Result<RootPlan> plan_root_change(const RootOrder& order, WallTime now) {
  HEARTH_TRY_VALUE(cluster, load_cluster(order.folder / cluster_file));
  HEARTH_TRY_VALUE(own, load_node_list(order.folder / "node_list", cluster));
  RootPlan plan;
  plan.cluster = cluster;
  plan.newest = refresh_node_list(newest_node_list(own, order.folder / "directory", plan.cluster),
                                  plan.cluster, order.folder, Refresh::thorough);
  const auto generation = seal::generation_of(plan.newest.bytes);
  if (plan.cluster.roots.size() != seal::roots_per_generation ||
      generation == seal::root_changes_max) {
    return Error{ErrorCode::value_invalid,
                 "root keys can be replaced only if cluster.toml names two, and at most 64 times"};
  }
  if (!order.kept.empty()) {
    HEARTH_TRY(load_present_keys(order, plan));
  }
  // The delegation and the invitation of a list that the removed key may have signed are not taken.
  const bool is_of_kept_key =
      !plan.present.empty() &&
      seal::verify_node_list(seal::split_root_changes(plan.newest.bytes).list,
                             {plan.present.back().keys.signing}, WallTime{})
          .ok();
  const bool is_doubted =
      !is_of_kept_key && seal::root_list_of(plan.newest.bytes) != seal::root_list_of(own.bytes);
  plan.next = is_doubted ? own.list : plan.newest.list;
  if (is_server_folder(order.folder) && !plan.next.is_delegated()) {
    plan.next.lease = node_list_life;
  }
  plan.next.serial = seal::first_serial_of(generation + 1);
  plan.next.revision = 0;
  plan.next.not_after = next_expiry(plan.next, now);
  HEARTH_TRY(choose_nodes(order, own, plan));
  return plan;
}

std::function<bool(const seal::ListedNode&)> running_directories(
    const std::filesystem::path& folder, const ClusterPort& port) {
  if (auto found = port.survey(folder.empty() ? "." : folder); !found.empty()) {
    return [surveys = std::move(found)](const seal::ListedNode& node) {
      return is_running_voter(surveys, node.id());
    };
  }
  // Each call may take 2 s, and a thief's list can have thousands of directories.
  return [&port, calls = std::size_t{0}](const seal::ListedNode& node) mutable {
    return ++calls <= replication::Configuration::members_max && port.answers(node);
  };
}

Result<SignedList> sign_root_change(const RootOrder& order, const RootPlan& plan) {
  const bool is_lost = plan.present.empty();
  if (is_lost) {
    HEARTH_TRY(make_folder(order.out));
  }
  HEARTH_TRY_VALUE(signer, is_lost ? create_identity(order.out / root_files.front())
                                   : Result(plan.present.back()));
  HEARTH_TRY_VALUE(added, create_identity(is_lost ? order.out / root_files.back() : order.out));
  const auto chain =
      seal::add_root_change(plan.newest.bytes, plan.cluster.roots, plan.present, {signer, added});
  const auto list = seal::sign_node_list(plan.next, signer.signing_seed);
  return SignedList{seal::with_root_changes(list, chain), plan.next};
}

}  // namespace hearth::cli::trust
