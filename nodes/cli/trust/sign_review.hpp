#pragma once
// What `hearth cluster sign` compares before a root key signs, and how it signs a request.

#include "nodes/cluster/admin/list_review.hpp"
#include "nodes/cluster/admin/list_signing.hpp"

#include <optional>

namespace hearth::cli::trust {

/// SignReview knows what the operator's folder has seen, and what the servers have now, if any
/// answers within 2 s.
class SignReview {
 public:
  /// Nothing if the folder has no list yet. Errors: those of reading its files.
  [[nodiscard]] static Result<std::optional<SignReview>> open(const ListOrder& order,
                                                              const Decisions& decisions);

  [[nodiscard]] const SignedList& newest() const { return newest_; }

  /// The nodes to sign for a nodes.toml that has `wanted`. Errors: `already_exists`.
  [[nodiscard]] Result<Nodes> nodes_for_file(const Nodes& wanted) const;
  /// Whether the invitation with `key` may be signed. Errors: `already_exists`.
  [[nodiscard]] Result<void> check_invitation(const SigningKey& key) const;
  /// The nodes for a list that is only renewed. Errors: `already_exists`.
  [[nodiscard]] Result<Nodes> present_nodes() const;

  /// Call it before the folder gets a list that no nodes.toml matches. That file is then compared
  /// with the list that it last matched, and not with one that has changes which it lacks.
  [[nodiscard]] Result<void> keep_base_of_file() const;
  /// Call it once a nodes.toml is signed as it stands.
  void forget_base_of_file() const;

  /// Shows and signs the request in `file`, and adds the signatures to it. Nothing if it is no
  /// request. Errors: `already_exists`, `value_invalid` (not confirmed), those of `sign_change`.
  [[nodiscard]] Result<std::optional<ListSigned>> sign_request(const std::filesystem::path& file,
                                                               bool is_confirmed) const;

 private:
  [[nodiscard]] std::filesystem::path folder() const { return order_.list.parent_path(); }
  [[nodiscard]] ListReview since(const SignedList& seen) const;

  ListOrder order_;
  Decisions decisions_;
  Cluster cluster_;
  SignedList filed_;
  SignedList newest_;
};

}  // namespace hearth::cli::trust
