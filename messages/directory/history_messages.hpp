#pragma once
// The changes that operators make, and their record: docs/dev/formats/support.md.

#include "messages/directory/change_author.hpp"
#include "messages/directory/directory_messages.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

namespace hearth::directory {

inline constexpr std::size_t action_bytes_max = 32;
inline constexpr std::size_t subject_bytes_max = 1024;
inline constexpr std::size_t server_bytes_max = 272;  ///< A host and a port.

using ChangeId = FixedBytes<struct OperatorChangeIdTag, 16>;

/// OperatorChange is one entry of the history. It has an account's id and never its name, so the
/// name leaves the history with the account.
struct OperatorChange {
  /// Entries with the same id are one change that was recorded twice. Zero equals no other id.
  ChangeId id = {};
  std::int64_t at_ms = 0;    ///< Unix time in milliseconds.
  std::string action = {};   ///< A word, such as "suspend" or "admit".
  std::string subject = {};  ///< What was changed, or the new value, for people.
  AccountId account = {};    ///< Zero: the change concerns the service.
  ChangeAuthor author = {};
  std::string server = {};  ///< HOST:PORT of the directory beside which the command was typed.
  SigningKey root = {};     ///< The root key that signed the change, or zero.
  friend bool operator==(const OperatorChange&, const OperatorChange&) = default;
};

/// By a directory to itself, for a change that was made outside the log. Answer: `Accepted`.
struct RecordChange {
  static constexpr MessageKind kind{156};
  OperatorChange change;
  friend bool operator==(const RecordChange&, const RecordChange&) = default;
};

/// By a directory to itself. Answer: `Accepted`, also if the account is gone already. Refused:
/// `not_allowed` (no root key has signed it for this suspension, or that is too recent).
struct EraseAccount {
  static constexpr MessageKind kind{157};
  AccountId account;
  SignedEvent record;  ///< Of `sign_erasure`.
  ChangeAuthor author;
  friend bool operator==(const EraseAccount&, const EraseAccount&) = default;
};

}  // namespace hearth::directory
