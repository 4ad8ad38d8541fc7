#pragma once
// A restore or repair takes the catalogue back, but links, shares and limits may name the ids of
// folders that it has forgotten. So it draws a salt, and no later folder gets one of those ids.

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "storage/event_log.hpp"

#include <string>

namespace hearth::home {

/// Makes the home use the random `salt` from its next start on.
[[nodiscard]] storage::Append store_id_salt(const ItemId& salt);

/// Empty if the catalogue was never replaced. Errors: those of the log.
[[nodiscard]] Result<std::string> read_id_salt(const storage::LogReader& log);

}  // namespace hearth::home
