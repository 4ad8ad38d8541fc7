#pragma once

#include "nodes/home/renderer/listener_source.hpp"

#include <map>
#include <set>

namespace hearth::renderer {

using IdSet = std::set<ItemId>;

/// What one login sees of many entries.
struct Inspection {
  std::map<ItemId, home::Item> described;
  IdSet hidden;  ///< They are deleted, outside the login's scope, or no files.
};

/// Asks about `ids` as `viewer`, several at a time, and keeps the items of `to_describe`. It fails
/// if the home does not answer. The task keeps no reference to its arguments.
Task<Inspection> inspect(const ListenerSource& output, const Listener& viewer, const IdSet& ids,
                         IdSet to_describe = {});

}  // namespace hearth::renderer
