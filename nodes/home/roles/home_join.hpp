#pragma once
// Joins a server while the home runs standalone, for the page and for libhearth-home.

#include "messages/base/result.hpp"
#include "nodes/common/account/account_entry.hpp"
#include "nodes/common/support/config/invitation.hpp"

#include <filesystem>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>

namespace hearth::cli {

struct JoinRequest {
  std::filesystem::path data;  ///< Of a standalone home that has its keys, or of a revoked one.
  std::string home_name;
  Invitation invitation;
  std::optional<std::string> new_account;   ///< Without it, the home pairs.
  std::filesystem::path manager;            ///< The folder of a new account's first device.
  std::filesystem::path recovery_key_file;  ///< Is written before a new account is asked for.
};

/// JoinObserver hears what the person has to know, on the joining thread.
struct JoinObserver {
  std::function<void(const account::PairingPrompt&)> pairing;
  std::function<void(const std::filesystem::path& recovery_key_file)> account_created;
  std::function<void(const Error&)> warning;
};

struct JoinedAccount {
  std::string name;
  AccountId id;
  bool has_new_keys = false;  ///< The home was revoked, and `backup::finish_rejoin` is due.
};

struct JoinSteps {
  std::filesystem::path data;  ///< Of a home or gateway that has its keys.
  Invitation invitation;
  bool is_standalone = true;  ///< Then the cluster of an earlier attempt is forgotten.
  std::string flags;          ///< The text of `joined_file`.
  std::function<Result<void>()> enter_account;
};

/// Every join by invitation: the folder learns the cluster, enters an account, and is marked as
/// joined, in this order. It may be repeated after any error.
[[nodiscard]] Result<void> join_home(const JoinSteps& steps, const std::stop_token& stop = {});

/// Brings a home into a cluster and an account, and leaves its folder as `hearth home --join` does.
/// It blocks, and returns soon after `stop`. It may be repeated after any error.
[[nodiscard]] Result<JoinedAccount> join_home(const JoinRequest& request,
                                              const JoinObserver& observer,
                                              const std::stop_token& stop);

/// The key that a join has left in `file`. Errors: those of reading, and `already_exists` if the
/// file holds something else.
[[nodiscard]] Result<seal::SecretKey> stored_recovery_key(const std::filesystem::path& file);

}  // namespace hearth::cli
