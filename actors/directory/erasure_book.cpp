#include "actors/directory/erasure_book.hpp"

#include "actors/directory/account_group.hpp"
#include "actors/directory/account_pages.hpp"
#include "actors/directory/account_rows.hpp"
#include "actors/directory/chain_rows.hpp"
#include "actors/directory/history_book.hpp"
#include "actors/directory/share_book.hpp"
#include "actors/directory/suspension_book.hpp"
#include "actors/directory/usage_book.hpp"
#include "messages/base/probe.hpp"

#include <utility>

namespace hearth::directory {

std::vector<RowRange> erased_with(const AccountId& account) {
  return {{AccountGroup::stream, account_key(account)},  // its devices and shares too
          {AccountGroup::stream, event_key(account)},
          {ShareBook::stream, heard_news_key(account)},
          {UsageBook::stream, usage_key(account)},
          {SuspensionBook::stream, suspension_key(account)},
          {HistoryBook::of_accounts, own_change_key(account)},
          {AccountPages::stream, page_key(account)}};
}

Result<void> ErasureBook::reset(const storage::LogReader& log) {
  log_ = &log;
  closed_.clear();
  return log.rows(AccountGroup::stream, {&erasure_prefix, 1},
                  [this](std::string_view, BytesView value) -> Result<void> {
                    const auto account = AccountId::from(value);
                    if (!account) {
                      return Error{ErrorCode::log_corrupt, "row of an erasure has a wrong size"};
                    }
                    closed_.emplace(*account, 0);
                    return {};
                  });
}

void ErasureBook::begin(const AccountId& account, storage::Sequence written,
                        std::vector<storage::Row>& rows) {
  closed_.emplace(account, written);
  rows.push_back({erasure_key(account), Bytes(account.bytes.begin(), account.bytes.end())});
}

/// One append a stream, however many accounts: what a step appends has to fit one entry.
void ErasureBook::go_on(std::vector<storage::Append>& appends) {
  const auto durable = log_->last_sequence(AccountGroup::stream);
  if (!durable) {
    return;
  }
  Erased erased;
  for (auto at = closed_.begin(); at != closed_.end() && erased.count < rows_at_once_max;) {
    const auto& [account, written] = *at;
    const auto before = erased.count;
    // Before its closing is there, rows that were written with earlier events may still come.
    const bool is_read = written <= durable.value() && erase_some(account, erased);
    if (!is_read || erased.count > before) {
      ++at;
      continue;
    }
    HEARTH_PROBE(true, "directory: nothing is left of a closed account");
    erased.add(AccountGroup::stream, erasure_key(account));
    at = closed_.erase(at);
  }
  for (auto& [stream, rows] : erased.rows) {
    appends.push_back({stream, 0, {}, std::move(rows), {}, 0});
  }
}

void ErasureBook::Erased::add(storage::StreamId stream, std::string key) {
  rows[stream].push_back({std::move(key), std::nullopt});
  ++count;
}

/// Those that are on their way to be deleted are deleted again. False: it cannot be read now.
bool ErasureBook::erase_some(const AccountId& account, Erased& erased) const {
  const auto state = read_state(*log_, AccountGroup::stream, account);
  if (!state || !state.value().is_closed()) {
    return false;
  }
  const auto tombstone = account_key(account);
  const auto closing = event_key(account, state.value().length);
  // The homes of an erased account go on calling, and super-peers must go on refusing them.
  const auto suspension = state.value().is_erased() ? suspension_key(account) : "";
  const auto erase = [&](storage::StreamId stream, std::string_view key) -> Result<void> {
    if (key != tombstone && key != closing && key != suspension) {
      erased.add(stream, std::string(key));
    }
    return erased.count < rows_at_once_max ? Result<void>() : Error{};  // enough
  };
  for (const auto& [stream, prefix] : erased_with(account)) {
    const auto visited = log_->rows(
        stream, prefix,
        [&erase, stream = stream](std::string_view key, BytesView) { return erase(stream, key); });
    if (!visited) {
      return visited.error().code == ErrorCode::none;
    }
  }
  return true;
}

}  // namespace hearth::directory
