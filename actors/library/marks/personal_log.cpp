#include "actors/library/marks/personal_log.hpp"

#include "actors/library/names/stable_hash.hpp"
#include "messages/base/invariant.hpp"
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

/// Whether the next start can read `record`, and finds in it the kind of event that was applied.
bool replays_as(BytesView record, const PersonalChanged& event) {
  const auto read = decode_record(record);
  return read && read.value().what.index() == event.what.index();
}

}  // namespace

/// Mixes the log's last sequence number into its stored hash, so that the result also changes after
/// an old release has appended without updating that hash.
Result<std::uint64_t> PersonalLog::stamp_in(const storage::LogReader& log) {
  HEARTH_TRY_VALUE(row, log.row(stream, personal_stamp_key));
  HEARTH_TRY_VALUE(last, log.last_sequence(stream));
  const auto stored = row && row->size() == sizeof stamp_ ? get_le<std::uint64_t>(row->data()) : 0;
  return stable_hash(stored, static_cast<std::int64_t>(last));
}

Result<void> PersonalLog::recover(const storage::LogReader& log, const Migration& migrate) {
  HEARTH_TRY_VALUE(snapshot, log.snapshot(stream));
  HEARTH_TRY_VALUE(stored_stamp, stamp_in(log));
  stamp_ = stored_stamp;
  if (snapshot) {
    HEARTH_TRY_VALUE(state, decode<PersonalSnapshot>(snapshot->state));
    for (auto& stored : state.accounts) {
      const auto account = stored.account;
      accounts_.emplace(account, std::move(stored));
    }
    sequence_ = snapshot_at_ = snapshot->sequence;
  }
  return log.replay(stream, sequence_, [&](auto number, BytesView bytes) -> Result<void> {
    HEARTH_TRY_VALUE(event, decode_record(bytes));
    holds_migrated_ = (migrate && migrate(event)) || holds_migrated_;
    accounts_[event.account].apply(event);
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
  holds_erased_ = holds_erased_ || event.is<AccountErased>();
  const auto& record = unwritten_.emplace_back(encode_record(event));
  bytes_since_snapshot_ += record.size();
  HEARTH_SLOW_INVARIANT(replays_as(record, event));
}

storage::Append PersonalLog::take_append(std::vector<storage::Row> rows) {
  if (std::exchange(holds_migrated_, false)) {
    // A snapshot is written only with a record, so add one that changes nothing.
    add({.what = MarksReplaced{{MarkedItem{}}}});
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
  // A snapshot above the limit could not be decoded, so it is skipped and the previous one stays.
  if (auto bytes = encode(state); bytes.size() <= PersonalSnapshot::encoded_bytes_max) {
    append.snapshot = std::move(bytes);
    append.trim_below = (trims_all ? sequence_ : snapshot_at_) + 1;
    snapshot_at_ = sequence_;
  }
}

}  // namespace hearth::home
