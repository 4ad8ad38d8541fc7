#pragma once
// Reads one user's plays, ratings, favourites and playlists from any Subsonic server.

#include "messages/base/result.hpp"
#include "nodes/common/support/network/outside_port.hpp"

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

namespace hearth::moving {

struct SubsonicLogin {
  std::string url;  ///< As a person types it. Without a scheme it is HTTPS.
  std::string user;
  std::string password;
};

/// Returns one part of a file of personal data: `playlists`, `marks`, `notes` about what does not
/// come along, and unless it is the last part, `next`, which is the `cursor` of the following one.
/// The first cursor is empty. A call blocks for at most 25 seconds, and keeps nothing.
///
/// Errors: those of `ask`, and `value_invalid` for a refused login or an answer of something else.
[[nodiscard]] Result<nlohmann::ordered_json> export_subsonic(const SubsonicLogin& login,
                                                             std::string_view cursor,
                                                             const AskOutside& ask);

}  // namespace hearth::moving
