#pragma once

#include "nodes/cluster/admin/local_directory.hpp"

#include <optional>
#include <string>
#include <vector>

namespace hearth::cli {

/// ChangeSigner supplies the signed lists of a planned change, from a root key on this machine or
/// from the request file that an offline machine has signed.
class ChangeSigner {
 public:
  /// Uses the key in the file `root`, or else one in the directory's folder.
  /// Errors: `not_found`, those of `load_root`.
  [[nodiscard]] static Result<ChangeSigner> with_key(const LocalDirectory& directory,
                                                     const std::string& root,
                                                     const SignedList& newest);

  /// Uses the signatures in `file`. If it lacks one that `plan` needs, this writes the request
  /// there and fails with `change_under_way`. Errors: `already_exists` (it is another file).
  [[nodiscard]] static Result<ChangeSigner> with_request(const LocalDirectory& directory,
                                                         const std::string& file,
                                                         const SignedList& newest,
                                                         const trust::ChangePlan& plan);

  /// The root's list of `nodes` that follows `newest`. Errors: those of `sign_change`;
  /// `change_under_way` if the request's signatures have been overtaken.
  [[nodiscard]] Result<SignedList> sign(const SignedList& newest, const trust::Nodes& nodes) const;

 private:
  std::optional<seal::Identity> root_;
  std::vector<SignedList> lists_;
};

}  // namespace hearth::cli
