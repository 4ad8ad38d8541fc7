#pragma once

#include "nodes/home/visit/visit_source.hpp"

#include <string>
#include <vector>

namespace hearth::visit {

struct ChosenFolder {
  NodeId home = {};
  ItemId id = {};         ///< Zero: the whole library.
  std::string path = {};  ///< "HOME:FOLDER", or only the name of the home.
};

struct FolderChoice {
  std::vector<ChosenFolder> folders = {};
  std::vector<client::HomeView> homes = {};  ///< The home of each folder.

  [[nodiscard]] Scope scope() const;
};

/// Checks that the folders exist and fills in their paths. An empty list chooses all homes of the
/// account or, if it has none, all homes that are shared with it.
/// Errors: `home_unknown`, `home_offline`, `home_outdated`, `item_unknown`, `value_invalid`.
Task<FolderChoice> check_folders(http::EventLoop& loop, media::MediaSource& source,
                                 std::vector<ChosenFolder> folders);

}  // namespace hearth::visit
