#include "actors/directory/chain_rows.hpp"

#include "actors/directory/account_rows.hpp"
#include "messages/envelope/codec.hpp"

#include <algorithm>
#include <utility>

namespace hearth::directory {

Result<AccountState> read_state(const storage::LogReader& log, storage::StreamId stream,
                                const AccountId& account) {
  const auto row = log.row(stream, account_key(account));
  if (!row) {
    return row.error();
  }
  auto state = row.value() ? decode<AccountState>(*row.value()) : Result<AccountState>(Error{});
  return state ? std::move(state)
               : Error{ErrorCode::log_corrupt, "row of account " + to_text(account)};
}

Result<std::optional<RecordedEvent>> read_chain_event(const storage::LogReader& log,
                                                      storage::StreamId stream,
                                                      const AccountId& account,
                                                      std::uint64_t number,
                                                      const PendingEvents& pending) {
  const auto key = event_key(account, number);
  if (const auto found = pending.find(key); found != pending.end()) {
    return std::optional(found->second.event);
  }
  const auto row = log.row(stream, key);
  if (!row || !row.value()) {
    return row ? Result<std::optional<RecordedEvent>>(std::nullopt) : row.error();
  }
  auto event = decode<RecordedEvent>(*row.value());
  if (!event) {
    return Error{ErrorCode::log_corrupt, "row of an account's event cannot be read"};
  }
  return std::optional(std::move(event.value()));
}

Result<ChainPage> read_chain(const storage::LogReader& log, storage::StreamId stream,
                             const AccountId& account, std::uint64_t after) {
  const auto state = read_state(log, stream, account);
  return state ? read_chain(log, stream, state.value(), after) : state.error();
}

Result<ChainPage> read_chain(const storage::LogReader& log, storage::StreamId stream,
                             const AccountState& state, std::uint64_t after,
                             const PendingEvents& pending) {
  const auto& account = state.account;
  ChainPage page{account, state.length, state.head, {}};
  if (state.is_erased() && after != state.length) {
    return Error{ErrorCode::account_suspended, "the operator has erased the account"};
  }
  const auto known = state.is_closed() ? std::max(after, page.length - 1) : after;
  for (auto number = std::min(known, page.length) + 1;
       number <= page.length && page.events.size() < limits::chain_page; ++number) {
    auto event = read_chain_event(log, stream, account, number, pending);
    if (!event) {
      return event.error();
    }
    if (!event.value()) {
      // It may have been closed, and erased, since its state was read.
      const auto now = read_state(log, stream, account);
      if (!now) {
        return now.error();
      }
      return now.value() != state
                 ? read_chain(log, stream, now.value(), after)
                 : Error{ErrorCode::log_corrupt, "row of an account's event is missing"};
    }
    page.events.push_back(std::move(*event.value()));
  }
  return page;
}

}  // namespace hearth::directory
