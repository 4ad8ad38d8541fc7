#pragma once

#include "actors/access/rights.hpp"
#include "messages/base/result.hpp"
#include "messages/home/access_commands.hpp"
#include "messages/home/item.hpp"
#include "messages/seal/identity.hpp"
#include "storage/event_log.hpp"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace hearth::home {

/// What the account's chain says about the device and the share behind a grant.
enum class Standing : std::uint8_t {
  valid,
  unknown,  ///< The home has not heard a directory for too long. The grant is suspended.
  ended,
};

/// AccessCaller says who asks a home. The default value is a stranger.
struct AccessCaller {
  AccountId account = {};   ///< Of a guest.
  NodeId device = {};       ///< Over whose session, or with whose grant, it asks. Zero: the home.
  GrantId grant = {};       ///< Its login or app password, if it has no key of its own.
  std::string person = {};  ///< Whose that grant is. Empty: the account's.
  Rights rights = {};
  bool knows_cards = true;  ///< See `LibraryView::knows_cards`.
  GrantId tv = {};          ///< The household's TV that asks, for itself or for a viewer.

  /// The holder of a grant that has been verified, or of `local_token()`.
  [[nodiscard]] static AccessCaller of(const Grant& held) {
    AccessCaller caller{held.account, held.device, held.id, held.person, rights_of(held)};
    if (held.kind == GrantKind::screen) {
      caller.tv = held.item.is_zero() ? held.id : held.item;  // See viewers.hpp.
    }
    return caller;
  }
  /// The home's own process verifies the credentials of every account.
  [[nodiscard]] bool is_home() const { return rights.kind == UserKind::local; }
  /// Under which id the library keeps its playlists, marks and queue.
  [[nodiscard]] AccountId personal_account() const;
};

/// AccessContext is what the rest of the home knows during one step.
struct AccessContext {
  Instant now = {};
  WallTime time = {};
  std::function<Standing(const Grant&)> standing;
  std::function<Result<Item>(const ItemId&)> find_item;  ///< In the owner's library.
  bool is_disk_full = false;
  /// A link as it should be stored now. An approved one is given all that its item has.
  std::function<Grant(const Grant&, bool is_approved)> updated = {};
  std::function<void(Grant&)> add_findings = {};  ///< Sets `Grant::lost` and `doubts`.
};

/// AccessMachine decides on a home's logins, share links, app passwords and persons, and keeps them
/// in the stream "access". Call `recover` first. What a call adds to `appends` must be durable
/// before its answer leaves. Pure.
class AccessMachine {
 public:
  static constexpr storage::StreamId stream{4};
  using Appends = std::vector<storage::Append>;

  /// Every secret is derived from the signing seed of `home`.
  explicit AccessMachine(const seal::Identity& home);
  AccessMachine(AccessMachine&& other) noexcept;
  AccessMachine& operator=(AccessMachine&& other) noexcept;
  ~AccessMachine();

  /// Errors: those of the log and of the codec.
  [[nodiscard]] Result<void> recover(const storage::LogReader& log);
  void set_public_url(std::string url);

  /// Errors: see `AccessQuestion`.
  [[nodiscard]] Result<AccessShown> answer(const AccessQuestion& question,
                                           const AccessCaller& caller, const AccessContext& context,
                                           Appends& appends);
  /// Returns the grant if it holds now. Errors: `login_needed`, `item_gone`, `home_offline`.
  [[nodiscard]] Result<Grant> holding(const GrantId& id, const AccessContext& context) const;
  [[nodiscard]] bool is_link(const GrantId& id) const;
  [[nodiscard]] std::vector<Grant> links() const;
  [[nodiscard]] std::vector<std::string> persons() const;
  /// A stranger was given nothing.
  [[nodiscard]] GivenFolders<ItemId> folders_of(const std::string& person) const;
  /// Brings the `contents` of all links up to date. Call it before the library changes.
  void note_contents(const AccessContext& context, Appends& appends);
  /// Removes the grants that have ended, so that a new share or enrolment does not revive them.
  void review(const AccessContext& context, Appends& appends);

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace hearth::home
