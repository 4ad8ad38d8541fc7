#pragma once
// A restore or repair rolls the catalogue back, but links, shares and limits may still name the ids
// of folders that it has lost. It therefore draws a new salt, so that no later folder reuses an id.

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "storage/event_log.hpp"

#include <string>

namespace hearth::home {

/// Makes the home use the random `salt` from its next start on.
[[nodiscard]] storage::Append store_id_salt(const ItemId& salt);

/// Returns the salt, which is empty if the catalogue was never restored or repaired.
[[nodiscard]] Result<std::string> read_id_salt(const storage::LogReader& log);

}  // namespace hearth::home
