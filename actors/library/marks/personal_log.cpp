#include "actors/library/marks/personal_log.hpp"

#include "messages/envelope/codec.hpp"

#include <utility>

namespace hearth::home {

namespace {

constexpr std::size_t personal_snapshot_after_bytes = std::size_t{4} << 20U;

}  // namespace

Result<void> PersonalLog::recover(const storage::LogReader& log, const Migration& migrate) {
  const auto snapshot = log.snapshot(stream);
  if (!snapshot) {
    return snapshot.error();
  }
  if (snapshot.value()) {
    auto state = decode<PersonalSnapshot>(snapshot.value()->state);
    if (!state) {
      return state.error();
    }
    for (auto& stored : state.value().accounts) {
      const auto account = stored.account;
      accounts_.emplace(account, std::move(stored));
    }
    sequence_ = snapshot_at_ = snapshot.value()->sequence;
  }
  return log.replay(stream, sequence_, [&](auto number, BytesView bytes) -> Result<void> {
    auto event = decode<PersonalChanged>(bytes);
    if (!event) {
      return event.error();
    }
    holds_migrated_ = (migrate && migrate(event.value())) || holds_migrated_;
    accounts_[event.value().account].apply(event.value());
    sequence_ = number;
    bytes_since_snapshot_ += bytes.size();
    return {};
  });
}

const PersonalData& PersonalLog::of(const AccountId& account) const {
  static const PersonalData nothing;
  const auto found = accounts_.find(account);
  return found == accounts_.end() ? nothing : found->second;
}

void PersonalLog::add(const PersonalChanged& event) {
  accounts_[event.account].apply(event);
  ++sequence_;
  holds_erased_ = holds_erased_ || event.erases;
  bytes_since_snapshot_ += unwritten_.emplace_back(encode(event)).size();
}

storage::Append PersonalLog::take_append() {
  if (std::exchange(holds_migrated_, false)) {
    add({.change = neutral_change(), .replaced = {MarkedItem{}}});  // A snapshot needs a record.
    bytes_since_snapshot_ = personal_snapshot_after_bytes;
  }
  storage::Append append{stream, 0, std::exchange(unwritten_, {}), {}, {}, 0};
  if (!append.records.empty() &&
      (holds_erased_ || bytes_since_snapshot_ >= personal_snapshot_after_bytes)) {
    add_snapshot(append);
  }
  return append;
}

void PersonalLog::add_snapshot(storage::Append& append) {
  bytes_since_snapshot_ = 0;
  const bool trims_all = std::exchange(holds_erased_, false);
  PersonalSnapshot state;
  for (const auto& [account, data] : accounts_) {
    state.accounts.push_back(data.snapshot(account));
  }
  // A larger snapshot could not be read back. The log then continues from the previous one.
  if (auto bytes = encode(state); bytes.size() <= PersonalSnapshot::encoded_bytes_max) {
    append.snapshot = std::move(bytes);
    append.trim_below = (trims_all ? sequence_ : snapshot_at_) + 1;
    snapshot_at_ = sequence_;
  }
}

}  // namespace hearth::home
