#include "actors/directory/history_book.hpp"

#include "actors/directory/account_rows.hpp"
#include "messages/base/names.hpp"
#include "messages/base/text.hpp"
#include "messages/envelope/codec.hpp"

#include <utility>

namespace hearth::directory {
namespace {

Result<OperatorChange> change_in(BytesView row) {
  auto change = decode<OperatorChange>(row);
  return change ? std::move(change)
                : Error{ErrorCode::log_corrupt, "a row of the history cannot be read"};
}

/// Only ASCII letters and digits hold a word together, because many scripts have no spaces.
bool is_word_border(std::string_view text, std::size_t at) {
  const auto is_of_word = [](char each) {
    return (ascii_lower(each) >= 'a' && ascii_lower(each) <= 'z') || (each >= '0' && each <= '9');
  };
  return at == 0 || at == text.size() || !is_of_word(text[at - 1]) || !is_of_word(text[at]);
}

}  // namespace

Result<void> HistoryBook::reset(const storage::LogReader& log) {
  log_ = &log;
  HEARTH_TRY_VALUE(accounts, log.last_sequence(of_accounts));
  HEARTH_TRY_VALUE(service, log.last_sequence(of_service));
  last_of_accounts_ = accounts;
  last_of_service_ = service;
  return {};
}

Result<void> HistoryBook::write(OperatorChange change, bool is_account_open,
                                std::vector<storage::Append>& appends) {
  const bool is_of_service = change.account.is_zero();
  auto& last = is_of_service ? last_of_service_ : last_of_accounts_;
  const auto number = last + 1;
  // The event is empty, because the rows beside it have the whole change.
  storage::Append append{is_of_service ? of_service : of_accounts, 0, {Bytes{}}, {}, {}, 0};
  if (number > kept) {
    HEARTH_TRY_VALUE(oldest, read(*log_, append.stream, number - kept));
    append.rows.push_back({change_key(number - kept), std::nullopt});
    if (oldest && !is_of_service) {
      append.rows.push_back({own_change_key(oldest->account, number - kept), std::nullopt});
    }
  }
  if (is_account_open) {
    append.rows.push_back({own_change_key(change.account, number), encode(change)});
    change.author.reason.clear();
  }
  append.rows.push_back({change_key(number), encode(change)});
  appends.push_back(std::move(append));
  last = number;
  return {};
}

Result<std::optional<OperatorChange>> HistoryBook::read(const storage::LogReader& rows,
                                                        storage::StreamId stream,
                                                        storage::Sequence number) {
  HEARTH_TRY_VALUE(row, rows.row(stream, change_key(number)));
  if (!row) {
    return std::optional<OperatorChange>();
  }
  HEARTH_TRY_VALUE(bare, change_in(*row));
  HEARTH_TRY_VALUE(own, rows.row(stream, own_change_key(bare.account, number)));
  HEARTH_TRY_VALUE(change, own ? change_in(*own) : Result(bare));
  return std::optional(std::move(change));
}

Result<std::vector<OperatorChange>> HistoryBook::read_newest(const storage::LogReader& rows,
                                                             const AccountId& account,
                                                             std::size_t count) {
  std::vector<OperatorChange> changes;
  const auto take = [&](std::string_view /*key*/, BytesView value) -> Result<void> {
    HEARTH_TRY_VALUE(change, change_in(value));
    if (changes.size() == count) {
      changes.erase(changes.begin());
    }
    changes.push_back(std::move(change));
    return {};
  };
  HEARTH_TRY(rows.rows(of_accounts, own_change_key(account), take));
  return changes;
}

std::string without_name(std::string reason, std::string_view name) {
  const auto key = name_key(name);
  for (std::size_t begin = 0; begin < reason.size(); ++begin) {
    if (reason[begin] == ' ' || !is_word_border(reason, begin)) {
      continue;
    }
    for (auto end = begin + 1; end <= reason.size(); ++end) {
      const auto words = std::string_view(reason).substr(begin, end - begin);
      if (is_word_border(reason, end) && is_utf8(words) && name_key(words) == key) {
        reason.replace(begin, end - begin, "*");
        break;
      }
    }
  }
  return reason;
}

}  // namespace hearth::directory
