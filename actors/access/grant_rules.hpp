#pragma once
// The limits and lifetimes of grants.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/home/access_messages.hpp"
#include "messages/home/home_messages.hpp"

#include <chrono>
#include <cstddef>

namespace hearth::home {

inline constexpr Millis invitation_lifetime = std::chrono::minutes(10);  ///< Also of a code.
inline constexpr Millis login_idle_max = std::chrono::hours(180 * 24);
/// The use of a grant is written to the log at most this often.
inline constexpr Millis grant_use_period = std::chrono::hours(1);

/// Returns how many grants of this kind an account may have.
[[nodiscard]] std::size_t grants_max(GrantKind kind);
[[nodiscard]] bool has_expired(const Grant& grant, WallTime time);
/// Makes `link` a link to `item`. Error: `value_invalid` for a view, an artist or a genre.
[[nodiscard]] Result<void> point_at(const Item& item, Grant& link);
/// Whether the question can add or remove a stored grant.
[[nodiscard]] bool is_change(const ManageAccess& question);
/// Whether the question concerns only links. An app password may ask nothing else.
[[nodiscard]] bool manages_links(const ManageAccess& question);
/// The link with the name and the lifetime that the question gives it, and without its secret.
[[nodiscard]] Result<Grant> amended(Grant link, const ManageAccess& question);
/// Whether `grant` ends with the grant that `question` revokes. `revoked` is that one, or null if
/// it has ended before.
[[nodiscard]] bool ends_with(const Grant& grant, const ManageAccess& question,
                             const Grant* revoked);

}  // namespace hearth::home
