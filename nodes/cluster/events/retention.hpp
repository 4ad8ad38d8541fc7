#pragma once
// What the servers of one store tell each other through it: which of them write there, and how long
// they keep events. docs/dev/formats/events.md#retention has the objects.

#include "messages/base/ids.hpp"
#include "nodes/common/store/object_store.hpp"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace hearth::events {

/// The name of a server in the keys of its events.
[[nodiscard]] std::string server_name(const NodeId& id);

/// StoreNotes is what the servers have noted in a store.
struct StoreNotes {
  std::set<std::string> servers = {};  ///< By `server_name`.
  std::set<Millis> retentions = {};    ///< Every one that a server has ever had.
  WallTime since = WallTime::max();    ///< When the first server was noted.
};

/// Errors: those of the store.
[[nodiscard]] Result<StoreNotes> read_store_notes(store::ObjectStore& store,
                                                  const store::Call& call);

/// Retention decides how long one server leaves the events in its store, whoever wrote them. A time
/// that the operator has set holds. The default gives way to any longer one that the store notes.
struct Retention {
  Millis own{0};
  bool is_chosen = false;
  std::string self = {};                 ///< Empty for a server that is not in the node list.
  std::vector<std::string> listed = {};  ///< All servers of the node list.

  /// Adds this server to the store's notes, and returns them. Errors: those of the store.
  [[nodiscard]] Result<StoreNotes> note_in(store::ObjectStore& store,
                                           const store::Call& call) const;

  /// Returns nothing while a listed server may have a longer time that it has not noted yet.
  [[nodiscard]] std::optional<Millis> in_force(const StoreNotes& notes, WallTime now) const;
};

}  // namespace hearth::events
