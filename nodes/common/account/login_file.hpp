#pragma once
// Where a person's device has logged in with a password: the file `login` in its folder, mode 0600,
// one line of account and session. Good for nothing without the device's keys.

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"

#include <filesystem>
#include <optional>

namespace hearth::cli::account {

struct Login {
  AccountId account;
  SessionId session;
  friend bool operator==(const Login&, const Login&) = default;
};

/// Nothing: nobody is logged in. Errors: `not_readable`, `message_malformed`.
[[nodiscard]] Result<std::optional<Login>> read_login(const std::filesystem::path& folder);
/// Errors: those of writing.
[[nodiscard]] Result<void> write_login(const std::filesystem::path& folder, const Login& login);
void remove_login(const std::filesystem::path& folder);

}  // namespace hearth::cli::account
