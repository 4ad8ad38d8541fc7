#pragma once
// What `hearth cluster sign` compares before a root key signs, and how it signs a request.

#include "nodes/cluster/admin/cluster_port.hpp"
#include "nodes/cluster/admin/list_review.hpp"
#include "nodes/cluster/admin/list_signing.hpp"

#include <optional>

namespace hearth::cli::trust {

/// SignReview knows what the operator's folder has seen, and what the servers have now, if any
/// answers within 2 s.
///
/// A request's result never becomes the folder's list, because the request may be abandoned. The
/// folder keeps a copy of the last signed request, for its serial and its addresses.
class SignReview {
 public:
  /// Nothing if the folder has no list yet, and `file` is no request, which brings one. `port`
  /// outlives the review. Errors: those of reading the files.
  [[nodiscard]] static Result<std::optional<SignReview>> open(
      const ListOrder& order, const Decisions& decisions, const std::filesystem::path& file,
      const ClusterPort& port = real_cluster());

  /// The nodes to sign for a nodes.toml that has `wanted`. Errors: `already_exists`.
  [[nodiscard]] Result<Nodes> nodes_for_file(const Nodes& wanted) const;
  /// The nodes for a list that is only renewed. Errors: `already_exists`.
  [[nodiscard]] Result<Nodes> present_nodes() const;

  /// Signs `nodes` as the folder's next list. `match_the_file` says that they are a nodes.toml as
  /// it stands. Errors: `already_exists` (the invitation was replaced), those of `sign_nodes`.
  [[nodiscard]] Result<ListSigned> sign(const Nodes& nodes, bool match_the_file,
                                        const std::optional<SigningKey>& sign_up_key) const;

  /// Shows and signs the request in `file`, and adds the signatures to it. Nothing if it is no
  /// request. Errors: `already_exists`, `value_invalid` (not confirmed), those of `sign_change`.
  [[nodiscard]] Result<std::optional<ListSigned>> sign_request(const std::filesystem::path& file,
                                                               bool is_confirmed) const;

 private:
  [[nodiscard]] std::filesystem::path folder() const { return order_.list.parent_path(); }
  [[nodiscard]] Result<void> find_newest();
  [[nodiscard]] ListReview since(const SignedList& seen) const;
  [[nodiscard]] Result<Nodes> decided(MergedNodes merged) const;
  [[nodiscard]] Result<void> check_unfinished() const;
  [[nodiscard]] SignedList above_own_serials(SignedList list) const;
  [[nodiscard]] Result<void> keep_base_of_file() const;

  ListOrder order_;
  Decisions decisions_;
  const ClusterPort* port_ = nullptr;
  Cluster cluster_;
  SignedList filed_;
  SignedList newest_;
  /// The result of the last signed request, if nothing shows that the cluster has got so far.
  std::optional<SignedList> unfinished_;
  bool has_news_ = true;  ///< Of the cluster, since that request was signed.
};

}  // namespace hearth::cli::trust
