#pragma once
// A restore or repair rolls the catalogue back, while grants and shares may still name folders that
// it has lost. A new salt is then mixed into folder ids, so that no later folder reuses an id.

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "storage/event_log.hpp"

#include <string>

namespace hearth::home {

/// Returns the log write that stores `salt`. From the next start, it is mixed into new folder ids.
[[nodiscard]] storage::Append store_id_salt(const ItemId& salt);

/// Returns the salt for new folder ids. It is empty if none was ever stored.
[[nodiscard]] Result<std::string> read_id_salt(const storage::LogReader& log);

}  // namespace hearth::home
