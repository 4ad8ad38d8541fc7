#pragma once
// The events of accounts' chains, as rows. A chain is kept whole until the account is closed: homes
// that come late verify it from its first event on.
//
// Errors: `log_corrupt`, `disk_failed`.

#include "messages/base/result.hpp"
#include "messages/directory/directory_messages.hpp"
#include "storage/event_log.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace hearth::directory {

/// An event that a leader has decided, and that the rows may not have yet.
struct PendingEvent {
  RecordedEvent event;
  storage::Sequence written = 0;
};
/// By the key of their rows.
using PendingEvents = std::map<std::string, PendingEvent>;

[[nodiscard]] Result<AccountState> read_state(const storage::LogReader& log,
                                              storage::StreamId stream, const AccountId& account);

/// The event `number` of `account`, if the rows or `pending` have it.
[[nodiscard]] Result<std::optional<RecordedEvent>> read_chain_event(
    const storage::LogReader& log, storage::StreamId stream, const AccountId& account,
    std::uint64_t number, const PendingEvents& pending = {});

/// The page behind the event number `after`, as the rows have the chain: of a closed account its
/// last event alone. Of an erased account, only a device that has all events gets a page, without
/// any. Its home thus never runs out of its offline grace. Others get `account_suspended`.
[[nodiscard]] Result<ChainPage> read_chain(const storage::LogReader& log, storage::StreamId stream,
                                           const AccountId& account, std::uint64_t after);
/// The same of an account whose state was read before. Where nothing is new, nothing is read.
[[nodiscard]] Result<ChainPage> read_chain(const storage::LogReader& log, storage::StreamId stream,
                                           const AccountState& state, std::uint64_t after,
                                           const PendingEvents& pending = {});

}  // namespace hearth::directory
