#pragma once
// What the commands about accounts ask directories, with errors that people can act on.

#include "nodes/common/account/directory_session.hpp"
#include "nodes/common/account/own_device.hpp"

#include <string_view>

namespace hearth::cli::account {

/// A directory that elects a leader meanwhile is waited for.
inline constexpr Millis patience{10'000};

/// `error` as it is told to whoever asked for `what`.
[[nodiscard]] Error explained(const Error& error, std::string_view what);

/// Likewise, where only a device of an account may ask: one that is in none hears that, and
/// `not_allowed`.
[[nodiscard]] Error explained_to_member(const Error& error, std::string_view what);

/// Of the person's device: what it verifies of its account is kept beside its keys.
[[nodiscard]] DirectorySession session_of(const OwnDevice& own);

/// The account of the device that asks, and its devices, as its verified chain has them. Errors:
/// `not_allowed` (it is in none), `chain_forked`, those of `client::AccountCommand::budget`.
[[nodiscard]] Result<client::DevicesListed> own_account(DirectorySession& session);

}  // namespace hearth::cli::account
