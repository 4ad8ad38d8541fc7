#pragma once
// A revoked home cannot come into an account with its old keys. It joins with new ones in a folder
// of its own, and stays as it was until that has succeeded. See docs/dev/formats/backup.md.

#include "messages/base/result.hpp"
#include "messages/seal/identity.hpp"

#include <filesystem>

namespace hearth::backup {

/// The folder below the data folder in which the join takes place.
inline constexpr const char* rejoin_folder = "rejoining";

/// What the owner must know after such a join.
inline constexpr const char* rejoin_effects =
    "it has new keys, so its public address has changed, and every login, link, app password and "
    "share has ended; playlists, marks and persons stay";

/// Remembers whether the directories say that the home is in no account. Errors: those of writing.
[[nodiscard]] Result<void> note_revoked(const std::filesystem::path& data, bool is_revoked);
/// Whether the home has joined by invitation, and has last heard that it is in no account.
[[nodiscard]] bool is_revoked(const std::filesystem::path& data);

/// Returns the new keys, which are those of an interrupted attempt if there was one.
[[nodiscard]] Result<seal::Identity> begin_rejoin(const std::filesystem::path& data);
/// Whether the join has succeeded, and waits for `finish_rejoin`.
[[nodiscard]] bool is_rejoin_pending(const std::filesystem::path& data);
/// Gives the stopped home the new keys and cluster. It forgets whom it trusted, and ends every
/// credential, since their secrets derive from the old keys. It may be repeated after any error.
/// Errors: those of `DataFolder::open`, of the log and of writing.
[[nodiscard]] Result<void> finish_rejoin(const std::filesystem::path& data);

}  // namespace hearth::backup
