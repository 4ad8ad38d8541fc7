#pragma once
// The limits and lifetimes of grants.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/home/access_commands.hpp"
#include "messages/home/item.hpp"
#include "messages/home/stream_messages.hpp"

#include <chrono>
#include <cstddef>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

namespace hearth::home {

struct AccessCaller;
struct AccessContext;

inline constexpr Millis invitation_lifetime = std::chrono::minutes(10);  ///< Also of a code.
inline constexpr Millis login_idle_max = std::chrono::hours(180 * 24);
/// The use of a grant is written to the log at most this often.
inline constexpr Millis grant_use_period = std::chrono::hours(1);

/// Returns how many grants of this kind an account may have.
[[nodiscard]] std::size_t grants_max(GrantKind kind);
/// The `expires_at_ms` that this lifetime gives to `grant`. Zero is unlimited.
[[nodiscard]] std::int64_t expiry_of(const Grant& grant, std::uint32_t lifetime_s);
[[nodiscard]] bool has_expired(const Grant& grant, WallTime time);
[[nodiscard]] Error unknown_credential();
/// What `check` tells the home's own process about a login that somebody has ended.
[[nodiscard]] Error revoked_login();
[[nodiscard]] bool is_revocation(const Error& error);
/// Errors: those of `check_new_name`.
[[nodiscard]] Result<void> give_name(const std::string& name, Grant& grant);
/// Returns `grant`, which may be null, if it holds now. Errors: see `AccessMachine::holding`.
[[nodiscard]] Result<Grant> if_holding(const Grant* grant, const AccessContext& context);

/// The file of a photo, a video or a cover may say where it was taken. Renditions have no metadata.
[[nodiscard]] bool may_tell_place(const StreamRequest& request, const Item& item);
/// The `creators` of a grant that `creator` makes.
[[nodiscard]] std::vector<GrantId> lineage_of(const Grant& creator);
/// The items of those of `grants` that are live links, and that a list in the LAN leaves out.
[[nodiscard]] std::vector<ItemId> items_linked_outside_lan(const std::vector<Grant>& grants,
                                                           WallTime time);

/// Whether `caller` may ask this at all. `asking` is their grant, or null if it is not stored. The
/// commands about viewers have their own rule.
[[nodiscard]] bool may_ask(const AccessQuestion& question, const AccessCaller& caller,
                           const Grant* asking);

/// Makes `approved` the login or app password that `request` waits for. Errors: `value_invalid`,
/// `not_allowed`.
[[nodiscard]] Result<void> answer_request(const Grant& request, std::uint32_t lifetime_s,
                                          Grant& approved);

/// Makes `link` a link to `item`. Error: `value_invalid` for a view, artist, genre or month.
[[nodiscard]] Result<void> point_at(const Item& item, Grant& link);
/// Adds the fields that only answers have, and clears those that none has.
void prepare_for_answer(std::vector<Grant>& grants, const AccessQuestion& question,
                        const AccessContext& context);

/// Puts those of `links` that `AccessContext::updated` changes.
[[nodiscard]] AccessChanged with_new_contents(const std::vector<Grant>& links,
                                              const AccessContext& context);
[[nodiscard]] GivenFolders<ItemId> folders_given(const Grant& person);
/// Each id must be a folder, or one that `person` has already, since it may come back. `person` is
/// null if they are new. Error: `folder_unknown`.
[[nodiscard]] Result<void> check_folders(
    const std::vector<ItemId>& ids, const Grant* person,
    const std::function<Result<Item>(const ItemId&)>& find_item);
/// The person whose name differs from `typed` only by accents and one typo. A limited one wins.
[[nodiscard]] std::optional<Grant> similar_person(std::string_view typed,
                                                  const std::vector<Grant>& persons);
/// Makes `screen` a TV of the household, beside `others`. Errors: `value_invalid`, `name_taken`.
[[nodiscard]] Result<void> make_screen(const AddTv& command, const std::vector<Grant>& others,
                                       Grant& screen);
/// Whether the question can add or remove a stored grant.
[[nodiscard]] bool is_change(const AccessQuestion& question);
[[nodiscard]] bool changes_persons(const AccessQuestion& question);
/// The link with the name and the lifetime that the command gives it.
[[nodiscard]] Result<Grant> amended(Grant link, const AmendLink& command);
/// The link with all that its item has now. Error: `item_changed`.
[[nodiscard]] Result<Grant> confirmed(Grant link, const ConfirmLink& command,
                                      const AccessContext& context);
/// Returns what ends when `invitation` is redeemed: itself, and an earlier twin among `logins`.
[[nodiscard]] std::vector<GrantId> replaced_by(const Grant& invitation,
                                               const std::vector<Grant>& logins);
/// Whether `grant` ends with the grant that `command` revokes. `revoked` is that one, or null if
/// it has ended before.
[[nodiscard]] bool ends_with(const Grant& grant, const RevokeGrant& command, const Grant* revoked);

}  // namespace hearth::home
