#pragma once
// What a person does with an account, its devices and its shares. Each prints what it found or did
// to stdout. Errors: `not_found`, `device_unknown`, `pairing_unknown`, `name_taken`,
// `device_exists`, `not_allowed`, `pairing_refused`, `unreachable`, `too_many_attempts`,
// `value_invalid`, `account_unknown`, `account_closed`, `chain_forked`, `already_exists`,
// `share_unknown`, `folder_unknown`, `home_unknown`, `home_offline`, `login_failed`,
// `login_needed`, `timed_out`, `no_quorum`, `outcome_unknown`.

#include "messages/base/result.hpp"
#include "nodes/common/account/own_device.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace hearth::cli::account {

struct AccountFlags {
  Places places;
  std::string name;               ///< Of the account, or the new one of a device.
  std::string device_name;        ///< Of the device that is made; empty: the host's.
  std::string device;             ///< Name or id of the one that is meant.
  bool all = false;               ///< Devices are meant, but homes and the own one.
  std::string place;              ///< HOME[:FOLDER]
  std::string grantee;            ///< Name of the account to share with.
  std::string expires;            ///< A time from now, like 30d; empty: never.
  bool everything = false;        ///< The whole home is to be shared.
  bool originals = false;         ///< Photos and clips are to be shared as their files.
  std::uint64_t share = 0;        ///< Number of one.
  std::string code;               ///< Or the link that has it.
  std::string kind;               ///< Of a device that offers itself.
  std::string page;               ///< Of a manager's gateway: the link of that device leads there.
  std::string recovery_key_file;  ///< To be made, or read; empty: the terminal.
  std::string file;               ///< To be made of an export; empty: stdout.
  bool overwrite = false;         ///< It may be there.
  bool revoke_managers = false;   ///< Those from before a recovery.
  std::string password_file;      ///< To be read; empty: the terminal.
  std::optional<std::string> display_name;
  std::string avatar;  ///< Id of a blob, or "none"; empty: as it is.
  bool offer = false;
  bool yes = false;
  bool json = false;
};

[[nodiscard]] Result<void> create_account(const AccountFlags& flags);
/// Makes this device a manager by the recovery key.
[[nodiscard]] Result<void> recover_account(const AccountFlags& flags);
[[nodiscard]] Result<void> show_account(const AccountFlags& flags);
[[nodiscard]] Result<void> audit_account(const AccountFlags& flags);
/// What the directories have of it.
[[nodiscard]] Result<void> export_account(const AccountFlags& flags);
/// For good. Of one that is deleted already it says how far its erasure is, as `show` does.
[[nodiscard]] Result<void> delete_account(const AccountFlags& flags);
/// What super-peers have passed on for the account this month, and its quota.
[[nodiscard]] Result<void> show_usage(const AccountFlags& flags);
/// Lets this device look at an account by name and password, whose device it need not be.
[[nodiscard]] Result<void> log_in(const AccountFlags& flags);
[[nodiscard]] Result<void> log_out(const AccountFlags& flags);
[[nodiscard]] Result<void> change_password(const AccountFlags& flags);
[[nodiscard]] Result<void> change_profile(const AccountFlags& flags);
[[nodiscard]] Result<void> list_devices(const AccountFlags& flags);
[[nodiscard]] Result<void> rename_device(const AccountFlags& flags);
/// One, or all that may have been lost together.
[[nodiscard]] Result<void> revoke_device(const AccountFlags& flags);
/// Offers this device, or answers an offer.
[[nodiscard]] Result<void> pair(const AccountFlags& flags);

[[nodiscard]] Result<void> create_share(const AccountFlags& flags);
/// What this account shares, and what others share with it.
[[nodiscard]] Result<void> list_shares(const AccountFlags& flags);
[[nodiscard]] Result<void> revoke_share(const AccountFlags& flags);

}  // namespace hearth::cli::account
