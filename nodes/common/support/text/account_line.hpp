#pragma once
// What `hearth` tells `hearth-drill` of the accounts that it commands during a live drill: a line
// of text each, a word and five numbers. Times are those of the steady clock, which all processes
// of a machine share.

#include "messages/base/types.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hearth {

struct AccountLine {
  enum class Kind : std::uint8_t {
    renames,   ///< `command` is sent: `account` gets the name number `name`.
    reads,     ///< `command` is sent: how long is the chain of `account`, and what is its name?
    answered,  ///< `command` is acknowledged as event `length`, or read as `length` and `name`.
    failed,    ///< `command` was refused for good.
    kept,      ///< At the end: event `length` of `account` gives it `name`.
    whole,     ///< At the end: that was all of `account`.
  };

  Kind kind = Kind::renames;
  std::uint64_t command = 0;
  std::uint64_t account = 0;
  std::uint64_t length = 0;  ///< Of a chain, without the events that opened the account.
  std::uint64_t name = 0;    ///< 0: that which it was opened with.
  Instant at{};

  friend bool operator==(const AccountLine&, const AccountLine&) = default;
};

/// Without the line's end.
[[nodiscard]] std::string to_text(const AccountLine& line);

/// Nothing for what `to_text` does not write.
[[nodiscard]] std::optional<AccountLine> parse_account_line(std::string_view text);

}  // namespace hearth
