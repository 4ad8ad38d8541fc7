#include "actors/library/marks/personal_log.hpp"

#include "actors/library/names/stable_hash.hpp"
#include "messages/base/little_endian.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/home/personal_changed.hpp"
#include "storage/crc32c.hpp"

#include <utility>

namespace hearth::home {

namespace {

constexpr std::size_t personal_snapshot_after_bytes = std::size_t{4} << 20U;

constexpr auto personal_stamp_key = "s";

std::uint64_t stamp_after(std::uint64_t stamp, const storage::Append& append) {
  for (const auto& record : append.records) {
    stamp = stable_hash(stamp, storage::crc32c(record));
  }
  for (const auto& [key, value] : append.rows) {
    stamp = stable_hash(key, stable_hash(stamp, value ? storage::crc32c(*value) : 0));
  }
  return stamp;
}

}  // namespace

/// The last sequence number is hashed in, because older releases append without updating the row.
Result<std::uint64_t> PersonalLog::stamp_in(const storage::LogReader& log) {
  const auto row = log.row(stream, personal_stamp_key);
  const auto last = row ? log.last_sequence(stream) : row.error();
  if (!last) {
    return last.error();
  }
  const auto& value = row.value();
  const auto stored =
      value && value->size() == sizeof stamp_ ? get_le<std::uint64_t>(value->data()) : 0;
  return stable_hash(stored, static_cast<std::int64_t>(last.value()));
}

Result<void> PersonalLog::recover(const storage::LogReader& log, const Migration& migrate) {
  const auto snapshot = log.snapshot(stream);
  const auto stamp = snapshot ? stamp_in(log) : snapshot.error();
  if (!stamp) {
    return stamp.error();
  }
  stamp_ = stamp.value();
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
    auto event = decode_record(bytes);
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
  bytes_since_snapshot_ += unwritten_.emplace_back(encode_record(event)).size();
}

storage::Append PersonalLog::take_append(std::vector<storage::Row> rows) {
  if (std::exchange(holds_migrated_, false)) {
    // A snapshot is written only with a record, so add one that changes nothing.
    add({.change = neutral_change(), .replaced = {MarkedItem{}}});
    bytes_since_snapshot_ = personal_snapshot_after_bytes;
  }
  storage::Append append{stream, 0, std::exchange(unwritten_, {}), std::move(rows), {}, 0};
  if (!append.records.empty() || !append.rows.empty()) {
    const auto next = stamp_after(stamp_, append);
    stamp_ = stable_hash(next, static_cast<std::int64_t>(sequence_));
    Bytes stored(sizeof next);
    put_le(stored.data(), next);
    append.rows.push_back({personal_stamp_key, std::move(stored)});
  }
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
