#pragma once

#include "nodes/cluster/admin/store_folder.hpp"
#include "nodes/common/support/config/node_list_file.hpp"

#include <filesystem>
#include <vector>

namespace hearth::cli::exports {

struct ListChoice {
  std::filesystem::path own;    ///< The operator's node_list, which may be missing.
  std::filesystem::path named;  ///< The only list to go by. Empty: those in the store.
  bool accepts_removed_root = false;
};

struct ExportedLists {
  std::vector<SignedList> lists;  ///< Those that may vouch for exports, newest first.
  SignedList newest;              ///< It has every known change of the root keys.
};

/// The node lists of before a loss. Errors: `not_found`, `not_allowed` (only a removed root key has
/// signed any), those of reading.
[[nodiscard]] Result<ExportedLists> exported_lists(store::ObjectStore& folder,
                                                   const Cluster& cluster,
                                                   const ListChoice& choice);

}  // namespace hearth::cli::exports
