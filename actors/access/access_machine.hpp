#pragma once

#include "actors/access/grant_log.hpp"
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

/// Whether the device that issued a grant (a login, share link, etc.) still has access. It has
/// `ended` once the device is revoked, the friend's share is over or the account is deleted.
enum class Standing : std::uint8_t {
  valid,
  unknown,  ///< The home may have missed a revocation, so it refuses the grant but keeps it.
  paused,   ///< Likewise, until the owner confirms a data folder that was moved or copied.
  ended,
};

/// AccessCaller identifies who sent a request to a home. The default value has no rights.
struct AccessCaller {
  AccountId account = {};   ///< The account of a friend. Zero for the owner's household.
  NodeId device = {};       ///< The calling device, or the issuer of `grant`. Zero: this server.
  GrantId grant = {};       ///< The login, link or other credential presented. Zero if none.
  std::string person = {};  ///< The family member who holds `grant`. Empty: the account's owner.
  Rights rights = {};
  GrantId tv = {};  ///< The grant of the calling household TV, or else zero.

  /// Returns the caller who holds `held`, which is a verified grant or `local_token()`.
  [[nodiscard]] static AccessCaller of(const Grant& held) {
    AccessCaller caller{held.account, held.device, held.id, held.person, rights_of(held)};
    if (held.kind == GrantKind::screen) {
      // A grant by which a person lets a TV use their history has the TV's own grant in `item`.
      caller.tv = held.item.is_zero() ? held.id : held.item;
    }
    return caller;
  }
  /// Whether the caller is this server's own process, which may verify any account's credentials.
  [[nodiscard]] bool is_home() const { return rights.kind == UserKind::local; }
  /// The id under which the library keeps this caller's playlists, queue, favourites and progress.
  [[nodiscard]] AccountId personal_account() const;
};

/// AccessContext gives `AccessMachine` the time and the rest of the home's state for one step.
struct AccessContext {
  Instant now = {};
  WallTime time = {};
  std::function<Standing(const Grant&)> standing;
  std::function<Result<Item>(const ItemId&)> find_item;  ///< Searches the owner's library.
  bool is_disk_full = false;
  /// Returns a copy of a share link with its list of permitted files brought up to date with the
  /// library. With `is_approved`, the owner permits every file that the linked item has now.
  std::function<Grant(const Grant&, bool is_approved)> updated = {};
  /// Sets a grant's `lost` (its items that are gone) and `doubts` (files that a link won't serve).
  std::function<void(Grant&)> add_findings = {};
  /// Whether the library keeps playlists, marks or history for this account.
  std::function<bool(const AccountId&)> has_data = [](const AccountId&) { return false; };
  /// Whether the owner's item is a photo or a clip, or holds one.
  std::function<bool(const ItemId&)> has_recordings = [](const ItemId&) { return true; };
};

/// AccessMachine decides who may create, use and revoke a home's grants, such as logins, share
/// links, app passwords, TVs and persons. It keeps them in the log stream "access". It does no I/O,
/// so its caller must call `recover` first, and make `appends` durable before sending an answer.
class AccessMachine {
 public:
  static constexpr storage::StreamId stream{4};
  using Appends = std::vector<storage::Append>;

  /// Every secret is derived from the signing seed of `home`.
  explicit AccessMachine(const seal::Identity& home);
  AccessMachine(AccessMachine&& other) noexcept;
  AccessMachine& operator=(AccessMachine&& other) noexcept;
  ~AccessMachine();

  [[nodiscard]] Result<void> recover(const storage::LogReader& log) {
    return grants().recover(log);
  }
  /// For repeating revocations that the log lacks. All other changes go through `answer`.
  [[nodiscard]] GrantLog& grants();
  void set_public_url(std::string url);

  /// Authorises and runs one command, and adds its log records to `appends`. See `AccessQuestion`.
  [[nodiscard]] Result<AccessShown> answer(const AccessQuestion& question,
                                           const AccessCaller& caller, const AccessContext& context,
                                           Appends& appends);
  /// Returns the grant if it is valid now. Errors: `login_needed`, `item_gone`, `home_offline`.
  [[nodiscard]] Result<Grant> holding(const GrantId& id, const AccessContext& context) const;
  /// Returns the grant even if it is not valid now, or null.
  [[nodiscard]] const Grant* find(const GrantId& id) const;
  [[nodiscard]] bool is_link(const GrantId& id) const;
  [[nodiscard]] std::vector<Grant> links() const;
  [[nodiscard]] std::vector<std::string> persons() const;
  /// The folders that `person` may see. An unknown name gets none.
  [[nodiscard]] GivenFolders<ItemId> folders_of(const std::string& person) const;
  /// Updates which files each share link may serve, after the library or a playlist has changed.
  void note_contents(const AccessContext& context, Appends& appends);
  /// Revokes the grants whose device, share or account is gone, so that adding the same device or
  /// share again does not revive them.
  void review(const AccessContext& context, Appends& appends);

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace hearth::home
