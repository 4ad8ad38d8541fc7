#pragma once
// What a caller can ask about the grants of their account: docs/dev/formats/access.md.
// access_wire.cpp translates each command to the form in which it travels.

#include "messages/base/overloaded.hpp"
#include "messages/base/special_members.hpp"
#include "messages/home/access_messages.hpp"
#include "messages/home/history_step.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace hearth::home {

/// GrantHolder says whose a new grant is. The default value is the caller.
struct GrantHolder {
  std::string person = {};  ///< A name. An unknown one is refused, except by `AddTv`.
  /// With these two, `AddTv` adds a person who is new, as `SetPerson` does.
  std::vector<ItemId> folders = {};
  bool is_same_person = false;
  friend bool operator==(const GrantHolder&, const GrantHolder&) = default;
};

// ---- managing grants ----

/// Only links come with their secrets.
struct ListGrants {
  GrantKind kind = GrantKind::login;
  friend bool operator==(const ListGrants&, const ListGrants&) = default;
};

/// The answer has the revoked grant, and then those that ended with it.
struct RevokeGrant {
  GrantKind kind = GrantKind::login;
  GrantId grant = {};
  bool with_created = false;  ///< All that a login has created ends too, even after the login.
  friend bool operator==(const RevokeGrant&, const RevokeGrant&) = default;
};

struct CreateInvitation {
  GrantHolder holder = {};
  friend bool operator==(const CreateInvitation&, const CreateInvitation&) = default;
};

struct CreateAppPassword {
  std::string name = {};
  GrantHolder holder = {};
  friend bool operator==(const CreateAppPassword&, const CreateAppPassword&) = default;
};

/// Gives the browser or app that shows `code` a login or an app password.
struct ApproveCode {
  std::string code = {};  ///< As `directory::read_pairing_code` returns it.
  GrantHolder holder = {};
  std::uint32_t lifetime_s = 0;  ///< Of an app password. Zero: unlimited.
  friend bool operator==(const ApproveCode&, const ApproveCode&) = default;
};

/// The link hides where photos and clips were taken, unless it `gives_originals`.
struct CreateLink {
  ItemId item = {};
  std::uint32_t lifetime_s = 0;  ///< Zero: unlimited.
  bool gives_originals = false;
  friend bool operator==(const CreateLink&, const CreateLink&) = default;
};

struct AmendLink {
  GrantId link = {};
  std::string name = {};         ///< Empty: it keeps its name.
  std::uint32_t lifetime_s = 0;  ///< Since it was created. Zero: unlimited.
  friend bool operator==(const AmendLink&, const AmendLink&) = default;
};

/// Gives the link all that its item has now.
struct ConfirmLink {
  GrantId link = {};
  /// The `LinkDoubts::digest` that the owner was shown. Zero: any. Error: `item_changed`.
  std::uint32_t digest = 0;
  friend bool operator==(const ConfirmLink&, const ConfirmLink&) = default;
};

/// Decides whether a share with another account hides the place. The answer is one grant that has
/// only the share's `place`.
struct SetSharePlace {
  std::uint32_t share = 0;                ///< Its number in the account's chain.
  PlaceRule place = PlaceRule::unstated;  ///< Unstated: it stays as it is.
  friend bool operator==(const SetSharePlace&, const SetSharePlace&) = default;
};

/// Without `originals`, the command only asks.
[[nodiscard]] inline SetSharePlace share_choice(std::uint64_t number,
                                                std::optional<bool> originals) {
  const auto place = originals == true ? PlaceRule::shown : PlaceRule::hidden;
  return {static_cast<std::uint32_t>(number), originals ? place : PlaceRule::unstated};
}

/// Reads the answer to `SetSharePlace`.
[[nodiscard]] inline std::optional<bool> gives_originals(const AccessShown& answer) {
  return answer.grants.empty() ? std::nullopt
                               : std::optional(answer.grants.front().place != PlaceRule::hidden);
}

/// Adds a person, or replaces the folders of one who exists.
struct SetPerson {
  std::string name = {};
  std::vector<ItemId> folders = {};  ///< Empty: the whole library.
  /// A new person gets the data of a removed one of this name. Without it, that is `in_use`.
  bool is_same_person = false;
  friend bool operator==(const SetPerson&, const SetPerson&) = default;
};

/// Erases the personal data of a person, who may have been removed.
struct ErasePerson {
  std::string name = {};
  friend bool operator==(const ErasePerson&, const ErasePerson&) = default;
};

// ---- the household's TVs. The answer to a command about viewers lists all of that TV. ----

struct AddTv {
  std::string name = {};
  GrantHolder holder = {};  ///< Whose folders the TV sees. It must name a person.
  friend bool operator==(const AddTv&, const AddTv&) = default;
};

struct ListViewers {
  GrantId tv = {};
  friend bool operator==(const ListViewers&, const ListViewers&) = default;
};

/// The caller lets the TV use their history and playlists.
struct AddViewer {
  GrantId tv = {};
  friend bool operator==(const AddViewer&, const AddViewer&) = default;
};

struct RemoveViewer {
  GrantId tv = {};
  friend bool operator==(const RemoveViewer&, const RemoveViewer&) = default;
};

// ---- proving a credential. A proof counts as a use of its grant. ----

/// Asks whether a grant still holds. It needs no secret, and is no use.
struct CheckGrant {
  GrantId grant = {};
  friend bool operator==(const CheckGrant&, const CheckGrant&) = default;
};

/// The token of an app password is the one that a Jellyfin app was given.
struct VerifyToken {
  GrantKind kind = GrantKind::login;
  GrantId grant = {};
  std::string secret = {};
  friend bool operator==(const VerifyToken&, const VerifyToken&) = default;
};

struct VerifyPassword {
  std::string user = {};  ///< Empty for an API key, which is an app password without its user.
  std::string secret = {};
  std::string salt = {};  ///< If not empty, `secret` is the hexadecimal MD5 of password and salt.
  friend bool operator==(const VerifyPassword&, const VerifyPassword&) = default;
};

/// Finds the app password under whose `CredentialKey::item_key` this id names an item.
struct VerifyItemId {
  ItemId encrypted = {};
  friend bool operator==(const VerifyItemId&, const VerifyItemId&) = default;
};

// ---- signing in. Only the home's own process may ask these. ----

struct RedeemInvitation {
  GrantId invitation = {};
  std::string secret = {};
  std::string name = {};  ///< Of the new login.
  friend bool operator==(const RedeemInvitation&, const RedeemInvitation&) = default;
};

/// A browser or an app shows `code`, and waits for `ApproveCode`. The answer is its request.
struct RequestApproval {
  std::string code = {};
  std::string name = {};
  bool is_for_app = false;
  std::string source = {};  ///< The network address that it comes from.
  friend bool operator==(const RequestApproval&, const RequestApproval&) = default;
};

/// An app asks whether its code is approved. No grant comes back while it waits.
struct PollApproval {
  GrantId request = {};
  std::string secret = {};
  friend bool operator==(const PollApproval&, const PollApproval&) = default;
};

/// Like `PollApproval`, but it ends a request that is approved.
struct CollectApproval {
  GrantId request = {};
  std::string secret = {};
  bool is_for_app = false;
  friend bool operator==(const CollectApproval&, const CollectApproval&) = default;
};

struct AccessCommand
    : std::variant<ListGrants, RevokeGrant, CreateInvitation, CreateAppPassword, ApproveCode,
                   CreateLink, AmendLink, ConfirmLink, SetPerson, ErasePerson, AddTv, ListViewers,
                   AddViewer, RemoveViewer, CheckGrant, VerifyToken, VerifyPassword, VerifyItemId,
                   RedeemInvitation, RequestApproval, PollApproval, CollectApproval,
                   SetSharePlace> {
  using variant::variant;
  HEARTH_DECLARE_SPECIAL_MEMBERS(AccessCommand);
};

/// AccessQuestion manages the grants of the caller's account. Answer: `AccessShown`. Errors:
/// `login_needed` for a credential that does not hold, `item_gone` for an expired link,
/// `not_found`, `pairing_unknown`, `too_many_attempts`, `limit_reached`, `not_allowed`,
/// `value_invalid`, and `home_offline` while the home cannot tell whether a grant's device or share
/// is still valid.
struct AccessQuestion {
  AccessCommand command = {};
  /// It comes through the home's address in its own network, or is meant for it. Only the home's
  /// own API sets this, so it does not travel.
  bool in_lan = false;
  ChangeId nonce = {};  ///< Random. A retry with the same nonce takes effect once.
  /// The app password for which a gateway asks. It becomes the creator of a new link.
  GrantId app = {};

  /// Null if it is another command.
  template <class Command>
  [[nodiscard]] const Command* as() const {
    return std::get_if<Command>(&command);
  }
  template <class... Commands>
  [[nodiscard]] bool is() const {
    return (std::holds_alternative<Commands>(command) || ...);
  }

  friend bool operator==(const AccessQuestion&, const AccessQuestion&) = default;
};

}  // namespace hearth::home
