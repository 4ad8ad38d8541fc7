#pragma once
// The limits, lifetimes and revocation of grants (logins, share links etc.), and who manages them.

#include "messages/base/result.hpp"
#include "messages/base/types.hpp"
#include "messages/home/access_commands.hpp"
#include "messages/home/item.hpp"

#include <chrono>
#include <cstddef>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

namespace hearth::home {

struct AccessCaller;
struct AccessContext;

/// How long a sign-in invitation or an approval code stays valid.
inline constexpr Millis invitation_lifetime = std::chrono::minutes(10);
inline constexpr Millis login_idle_max = std::chrono::hours(180 * 24);
/// A grant's time of last use is written to the log at most this often.
inline constexpr Millis grant_use_period = std::chrono::hours(1);

[[nodiscard]] std::size_t grants_max(GrantKind kind);
/// Returns the Unix time in ms `lifetime_s` after the grant's creation, or 0 (never) if that is 0.
[[nodiscard]] std::int64_t expiry_of(const Grant& grant, std::uint32_t lifetime_s);
[[nodiscard]] bool has_expired(const Grant& grant, WallTime time);
[[nodiscard]] Error unknown_credential();
/// The error for a login that was revoked rather than expired. Its browser then erases its data.
[[nodiscard]] Error revoked_login();
[[nodiscard]] bool is_revocation(const Error& error);
[[nodiscard]] Result<void> give_name(const std::string& name, Grant& grant);
/// Returns `*grant` if it is not null and is valid now. Errors: see `AccessMachine::holding`.
[[nodiscard]] Result<Grant> if_holding(const Grant* grant, const AccessContext& context);

/// The `creators` of a new grant: up to 99 of `creator`'s ancestors, oldest first, then `creator`.
[[nodiscard]] std::vector<GrantId> lineage_of(const Grant& creator);
/// Returns the items of the unexpired share links that also work outside the LAN.
[[nodiscard]] std::vector<ItemId> items_linked_outside_lan(const std::vector<Grant>& grants,
                                                           WallTime time);

/// Whether `caller` may send `question`. `asking` is the caller's grant, or null if that is not
/// stored. The commands about a TV's viewers are checked in viewers.cpp instead.
[[nodiscard]] bool may_ask(const AccessQuestion& question, const AccessCaller& caller,
                           const Grant* asking);

/// Gives the new grant `approved` its expiry, and the name and LAN restriction of the sign-in
/// `request`. Errors: `value_invalid` if a browser is given a lifetime, and `not_allowed` if a
/// LAN-only login approves a request from outside the LAN.
[[nodiscard]] Result<void> answer_request(const Grant& request, std::uint32_t lifetime_s,
                                          Grant& approved);

/// Makes `link` what `command` asks for. Errors: those of `find_item`, and `value_invalid` for a
/// built-in list, artist, genre or month.
[[nodiscard]] Result<void> make_link(const CreateLink& command, const AccessContext& context,
                                     Grant& link);
/// Strips internal fields from `grants` before they go into a reply. For a listing or a change, it
/// adds warnings about items that are gone and files that a share link refuses to serve.
void prepare_for_answer(std::vector<Grant>& grants, const AccessQuestion& question,
                        const AccessContext& context);

/// Updates which files each share link may serve, and returns the changed links as a log record.
[[nodiscard]] AccessChanged with_new_contents(const std::vector<Grant>& links,
                                              const AccessContext& context);
[[nodiscard]] GivenFolders<ItemId> folders_given(const Grant& person);
/// Checks that each id is a folder, or is one that `person` already has, since a missing folder may
/// come back. `person` is null for a new person. Error: `folder_unknown`.
[[nodiscard]] Result<void> check_folders(
    const std::vector<ItemId>& ids, const Grant* person,
    const std::function<Result<Item>(const ItemId&)>& find_item);
/// Finds a person whose name, or its first words, is at most one typo from `typed`, ignoring case
/// and accents. If several match, it prefers one who is limited to some folders.
[[nodiscard]] std::optional<Grant> similar_person(std::string_view typed,
                                                  const std::vector<Grant>& persons);
/// Makes `screen` a household TV. Errors: `value_invalid`, `name_taken` (by one of `others`).
[[nodiscard]] Result<void> make_screen(const AddTv& command, const std::vector<Grant>& others,
                                       Grant& screen);
/// Whether the command changes stored data other than a time of last use, and so needs disk space.
[[nodiscard]] bool is_change(const AccessQuestion& question);
/// Whether the command ends, limits or erases something, so that a full disk must not refuse it.
[[nodiscard]] bool may_take_away(const AccessQuestion& question);
[[nodiscard]] bool changes_persons(const AccessQuestion& question);
[[nodiscard]] Result<Grant> amended(Grant link, const AmendLink& command);
/// Lets a share link serve all files that its item has now, including those awaiting approval.
/// Error: `item_changed` if `command.digest` is nonzero and stale, and approval is still needed.
[[nodiscard]] Result<Grant> confirmed(Grant link, const ConfirmLink& command,
                                      const AccessContext& context);
/// Returns the grants to remove when `invitation` is redeemed: itself and, if a family member's
/// login issued it, the logins that came from that one earlier, so that it has only one LAN login.
[[nodiscard]] std::vector<GrantId> replaced_by(const Grant& invitation,
                                               const std::vector<Grant>& logins);
/// Whether `command` also revokes `grant`. `revoked` is the grant that the command names, or null
/// if that no longer exists.
[[nodiscard]] bool ends_with(const Grant& grant, const RevokeGrant& command, const Grant* revoked);

}  // namespace hearth::home
