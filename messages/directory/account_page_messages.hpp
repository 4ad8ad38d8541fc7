#pragma once
// The page of an account: what it has that nobody signs. A profile, sessions, and a password, which
// shows the page to who has no device of the account.
//
// A session is what one client has open with an account, under an id that the client draws.
// Unsigned commands come in one, each under a counter that rises by one: `RequestId`. So each is
// done once, however often it comes. docs/dev/decisions/0016-sessions-and-passwords.md.

#include "messages/base/ids.hpp"
#include "messages/envelope/message_kind.hpp"
#include "messages/seal/password.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hearth::limits {

inline constexpr std::size_t account_sessions_max = 32;
/// Of one session: who sends more commands than that without an answer may hear `request_too_old`.
inline constexpr std::uint64_t session_commands_max = 32;
inline constexpr std::size_t source_bytes_max = 64;                ///< An address as text.
inline constexpr auto session_life = std::chrono::hours(24 * 30);  ///< Without a command.
inline constexpr auto login_life = std::chrono::minutes(15);       ///< Without a look.

}  // namespace hearth::limits

namespace hearth::directory {

/// What a household shows of itself.
struct Profile {
  std::string display_name;  ///< Empty: none.
  BlobId avatar;             ///< Of a picture; zero: none.
  friend bool operator==(const Profile&, const Profile&) = default;
};

// ---- sent to the actor "accounts" of a directory, by clients ----

/// Opens `session`; one that is open stays so. With name and password anybody may, to look at the
/// account for `limits::login_life`, longer with every look. Without, a manager of the account may,
/// to change it; that lasts `limits::session_life` after the last change. Answer: `LoggedIn`.
///
/// Refused: `login_failed` (no such account, or another password), `too_many_attempts`;
/// `device_unknown`, `not_allowed`; `limit_reached` (too many sessions in a minute).
struct LogIn {
  static constexpr MessageKind kind{132};
  SessionId session;
  std::string name;      ///< Of the account; empty: that of the sender.
  std::string password;  ///< With `name` alone.
  friend bool operator==(const LogIn&, const LogIn&) = default;
};

struct LoggedIn {
  static constexpr MessageKind kind{133};
  AccountId account;
  std::int64_t life_ms = 0;  ///< How long the session lasts without being used.
  friend bool operator==(const LoggedIn&, const LoggedIn&) = default;
};

/// Ends a session of the sender. Answer: `Accepted`. Refused: `login_needed`: it is not open.
struct LogOut {
  static constexpr MessageKind kind{134};
  AccountId account;  ///< Zero: that of the sender, a device.
  SessionId session;
  friend bool operator==(const LogOut&, const LogOut&) = default;
};

/// By a device of the account, or by who has opened a session with its password. Answer:
/// `AccountShown`. Refused: `device_unknown`, `login_needed`.
struct ShowAccount {
  static constexpr MessageKind kind{130};
  AccountId account;  ///< Zero: that of the sender, a device.
  SessionId session;  ///< With `account` alone.
  friend bool operator==(const ShowAccount&, const ShowAccount&) = default;
};

struct AccountSession {
  SessionId id;
  NodeId client;             ///< Whose it is: nobody else can use it.
  bool by_password = false;  ///< That opened it.
  bool ended = false;
  std::int64_t used_ms = 0;        ///< Unix time.
  std::uint64_t counter_last = 0;  ///< The highest of a command that was done; 0: none was.
  std::uint32_t done = 0;          ///< Bit i: so was the command under `counter_last` - i.
  friend bool operator==(const AccountSession&, const AccountSession&) = default;
};
static_assert(limits::session_commands_max == 8 * sizeof(AccountSession::done));

struct AccountShown {
  static constexpr MessageKind kind{131};
  AccountId account;
  std::string name;
  std::uint64_t length = 0;  ///< Of its chain.
  Profile profile;
  bool has_password = false;
  /// That are kept; told to devices of the account alone. At most `limits::account_sessions_max`.
  std::vector<AccountSession> sessions;
  friend bool operator==(const AccountShown&, const AccountShown&) = default;
};

/// By a manager, in an open session of its own: the header names it. What is absent stays as it is.
/// A new password ends all sessions that the old one has opened. Answer: `Accepted`.
///
/// Refused: `not_allowed`, `device_unknown`, `value_invalid`; `request_too_old` (too many later
/// commands were done: nobody knows whether this one was), `session_ended`. None of these is done
/// later.
struct ChangeAccount {
  static constexpr MessageKind kind{129};
  std::optional<std::string> display_name;  ///< Empty: none any more.
  std::optional<BlobId> avatar;             ///< Zero: none any more.
  std::optional<std::string> password;      ///< See `seal::check_password`.
  friend bool operator==(const ChangeAccount&, const ChangeAccount&) = default;
};

// ---- what is kept ----

struct KeptPassword {
  seal::PasswordSalt salt;
  seal::PasswordKey key;
  friend bool operator==(const KeptPassword&, const KeptPassword&) = default;
};

/// A row of the account's group.
struct AccountPage {
  AccountId account;
  Profile profile;
  std::optional<KeptPassword> password;
  std::vector<AccountSession> sessions;  ///< At most `limits::account_sessions_max`.
  friend bool operator==(const AccountPage&, const AccountPage&) = default;
};

}  // namespace hearth::directory
