#pragma once

#include "nodes/cluster/site/apt_index.hpp"
#include "nodes/common/store/object_store.hpp"

#include <string>
#include <vector>

namespace hearth::cli {

struct PublishOrder {
  std::vector<std::string> packages;  ///< .deb files, or folders of them.
  std::string key;                    ///< Of gpg. Empty: the only secret key that it has.
  std::size_t versions_kept = 0;      ///< Of each package. 0: as before, and at least three.
  bool replaces_repository = false;   ///< What the store has is neither trusted nor kept.
};

struct Published {
  std::string fingerprint;
  std::vector<site::Package> added;
  std::size_t packages = 0;  ///< In the repository now.
};

/// Adds packages to the apt repository in `store`, with apt-ftparchive and gpg. The signed index is
/// written last, so a failure leaves the previous repository in force.
///
/// Errors: `value_invalid`, `not_found`, `already_exists` (a published version has other bytes, or
/// the repository has another signer), and those of the store.
[[nodiscard]] Result<Published> publish_packages(store::ObjectStore& store,
                                                 const PublishOrder& order);

}  // namespace hearth::cli
