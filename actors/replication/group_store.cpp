#include "actors/replication/group_store.hpp"

#include "actors/replication/snapshot_chunk.hpp"
#include "messages/base/check.hpp"
#include "messages/base/invariant.hpp"
#include "messages/base/probe.hpp"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <utility>

namespace hearth::replication {

namespace {

storage::Append clear(storage::StreamId stream) {
  storage::Append append;
  append.stream = stream;
  append.clear = true;
  return append;
}

storage::Append empty(storage::StreamId stream) {
  storage::Append append;
  append.stream = stream;
  return append;
}

template <class Value>
void put(storage::Append& append, std::string_view key, const Value& value) {
  append.rows.push_back({std::string(key), encode(value)});
}

Error corrupt(const char* what) {
  return {ErrorCode::log_corrupt, std::string("the log of a replicated group ") + what};
}

/// What the stream of a group's Raft log has.
struct StoredLog {
  bool exists = false;
  HardState hard_state;
  LogBase base;
  std::vector<Entry> entries;
};

template <class Value>
Result<void> take(Result<Value> decoded, Value& to) {
  if (!decoded) {
    return decoded.error();
  }
  to = std::move(decoded.value());
  return {};
}

Result<void> read_base(const storage::LogReader& log, GroupId group, StoredLog& stored) {
  const auto row = log.row(log_stream(group), base_key);
  if (!row || !row.value()) {
    return row ? Result<void>() : row.error();
  }
  stored.exists = true;
  return take(decode_base(*row.value()), stored.base);
}

/// Of the rows behind the base.
Result<void> read_row(std::string_view key, BytesView value, StoredLog& stored) {
  stored.exists = true;
  if (key == hard_state_key) {
    return take(decode_hard_state(value), stored.hard_state);
  }
  const auto next = stored.base.snapshot.id.index + stored.entries.size() + 1;
  auto read = take(decode_entry(key, value), stored.entries.emplace_back());
  return !read || stored.entries.back().index == next ? read : corrupt("has a gap");
}

/// Begins behind the base: the disk has what was trimmed for some time yet, and to skip it takes as
/// long as to read it.
Result<StoredLog> read_log(const storage::EventLog& log, GroupId group) {
  StoredLog stored;
  if (auto read = read_base(log, group, stored); !read) {
    return read.error();
  }
  const auto read = log.freeze(log_stream(group))
                        ->read(entry_key(stored.base.snapshot.id.index + 1), SIZE_MAX,
                               [&stored](std::string_view key, BytesView value) {
                                 return read_row(key, value, stored);
                               });
  if (!read) {
    return read.error();
  }
  return stored;
}

}  // namespace

GroupStore::GroupStore(GroupId group, const storage::EventLog& log, ReplicatedReader& reader)
    : group_(group),
      log_(log),
      reader_(reader),
      live_(group, 0, log, {}),
      staging_(group, 1, log) {}

// ---- start ----

Result<std::optional<Recovered>> GroupStore::recover() {
  auto stored = read_log(log_, group_);
  if (!stored) {
    return stored.error();
  }
  auto& log = stored.value();
  if (!log.exists) {
    const auto cleared = clear_what_is_left(staging_.generation());
    return cleared ? Result<std::optional<Recovered>>(std::nullopt) : cleared.error();
  }
  hard_state_ = log.hard_state;
  base_ = log.base;
  last_index_ = base_.snapshot.id.index + log.entries.size();
  Recovered recovered;
  recovered.hard_state = hard_state_;
  recovered.base = base_.snapshot;
  recovered.entries = std::move(log.entries);
  if (auto rows = recover_rows(recovered); !rows) {
    return rows.error();
  }
  return std::optional(std::move(recovered));
}

Result<void> GroupStore::recover_rows(Recovered& recovered) {
  live_ = {group_, base_.generation, log_, {}};
  staging_ = {group_, base_.generation + 1, log_};
  reader_.show(base_.generation);
  if (auto live = live_.recover(); !live) {
    return live;
  }
  recovered.applied = applied().index;
  if (recovered.applied < base_.snapshot.id.index || recovered.applied > last_index_) {
    return corrupt("and its state do not fit each other");
  }
  const auto staged = staging_.recover();
  if (!staged) {
    return staged.error();
  }
  if (staging_.is_overtaken(recovered.applied)) {
    staging_ = {group_, staging_.generation(), log_};
  } else {
    recovered.staged = staged.value();
  }
  const auto cleared = clear_what_is_left(base_.generation - 1);
  return cleared && recovered.staged == Staged() ? clear_what_is_left(staging_.generation())
                                                 : cleared;
}

/// Rows that do not count outlive a crash that comes before the append that clears them, or that
/// says what is staged.
Result<void> GroupStore::clear_what_is_left(Generation generation) {
  const auto stream = rows_stream(group_, generation);
  bool is_left = false;
  const auto read = log_.freeze(stream)->read({}, 0, [&is_left](std::string_view, BytesView) {
    is_left = true;
    return Result<void>();
  });
  if (is_left) {
    clearing_.push_back(clear(stream));
  }
  return read ? Result<void>() : read.error();
}

storage::Append GroupStore::bootstrap(const Configuration& configuration) {
  base_.snapshot.configuration = configuration;
  auto append = empty(log_stream(group_));
  put(append, base_key, base_);
  hand_out({});
  return append;
}

// ---- turns ----

AppendNumber GroupStore::hand_out(UnderWay what) {
  const auto number = next_append();
  under_way_.push_back(what);
  return number;
}

Result<void> GroupStore::hold_chunk(const NodeId& from, const SnapshotChunk& chunk,
                                    BytesView bytes) {
  auto rows = decode_chunk(bytes);
  if (!rows) {
    return rows.error();
  }
  held_.push_back(
      {{from, chunk.snapshot.id, chunk.chunks, chunk.position}, std::move(rows.value())});
  return {};
}

Result<GroupStore::Appends> GroupStore::perform(const Effects& effects) {
  Appends appends = std::exchange(clearing_, {});
  std::for_each(appends.begin(), appends.end(), [this](const auto&) { hand_out({}); });
  auto done = stage(effects.stage, appends);
  held_.clear();
  if (done && effects.write) {
    write(*effects.write, appends);
  }
  if (done && !effects.committed.empty()) {
    done = apply(effects.committed, appends);
  }
  if (!done) {
    return done.error();
  }
  return appends;
}

Result<void> GroupStore::stage(const std::vector<StageChunk>& chunks, Appends& to) {
  for (const auto& chunk : chunks) {
    const auto held = std::find_if(held_.begin(), held_.end(),
                                   [&chunk](const auto& other) { return other.chunk == chunk; });
    HEARTH_CHECK(held != held_.end());
    const Staged after{chunk.from, chunk.id, chunk.chunks, chunk.position + 1};
    auto append = staging_.add({after, std::move(held->rows)}, next_append());
    if (!append) {
      return append.error();
    }
    held_.erase(held);
    if (append.value()) {
      hand_out({});
      to.push_back(std::move(*append.value()));
    }
  }
  return {};
}

void GroupStore::write(const Write& write, Appends& to) {
  auto append = empty(log_stream(group_));
  UnderWay what{{write.number, {}}, {}};
  hard_state_ = write.hard_state.value_or(hard_state_);
  if (write.snapshot) {
    switch_to(*write.snapshot, append);
    what.settled.applied = write.snapshot->id.index;
    what.shows = base_.generation;
  } else if (write.hard_state) {
    put(append, hard_state_key, hard_state_);
  }
  put_entries(write.entries, append);
  hand_out(what);
  to.push_back(std::move(append));
}

/// All at once: the rows that count, where the log begins, the hard state, and no entries.
void GroupStore::switch_to(const Snapshot& snapshot, storage::Append& append) {
  HEARTH_CHECK(staging_.is_whole(snapshot.id));
  base_ = {staging_.generation(), snapshot};
  last_index_ = snapshot.id.index;
  live_ = {group_, base_.generation, log_, staging_.take()};
  staging_ = {group_, base_.generation + 1, log_};
  append.clear = true;
  put(append, base_key, base_);
  put(append, hard_state_key, hard_state_);
}

void GroupStore::put_entries(const std::vector<Entry>& entries, storage::Append& append) {
  if (entries.empty()) {
    return;
  }
  for (const auto& entry : entries) {
    put(append, entry_key(entry.index), entry);
  }
  const auto last = entries.back().index;
  for (auto replaced = last + 1; replaced <= last_index_; ++replaced) {
    append.rows.push_back({entry_key(replaced), std::nullopt});
  }
  last_index_ = last;
}

Result<void> GroupStore::apply(const std::vector<Entry>& committed, Appends& to) {
  const auto number = hand_out({{{}, committed.back().index}, {}});
  auto append = live_.apply(committed, number);
  if (!append) {
    return append.error();
  }
  append.value().is_derived = true;  // from entries, which a majority has on disk
  to.push_back(std::move(append.value()));
  if (staging_.is_overtaken(applied().index)) {
    HEARTH_PROBE(true, "replication: entries overtake a snapshot");
    staging_ = {group_, staging_.generation(), log_};
    clearing_.push_back(clear(rows_stream(group_, staging_.generation())));
  }
  return {};
}

std::optional<storage::Append> GroupStore::trim(const RaftLog& log) {
  const auto base = log.base();
  // Above what is applied, it begins behind a snapshot that is still to be written.
  if (base.index <= base_.snapshot.id.index || base.index > applied().index) {
    return std::nullopt;
  }
  auto append = empty(log_stream(group_));
  for (auto index = base_.snapshot.id.index + 1; index <= base.index; ++index) {
    append.rows.push_back({entry_key(index), std::nullopt});
  }
  base_.snapshot = {base, log.configuration_at(base.index)};
  put(append, base_key, base_);
  hand_out({});
  return append;
}

GroupStore::Settled GroupStore::durable() {
  HEARTH_CHECK(!under_way_.empty());
  const auto done = under_way_.front();
  under_way_.pop_front();
  ++settled_;
  live_.durable(settled_);
  staging_.durable(settled_);
  HEARTH_INVARIANT(!under_way_.empty() || live_.pending() == 0);
  if (done.shows) {
    reader_.show(*done.shows);
    clearing_.push_back(clear(rows_stream(group_, *done.shows - 1)));
  }
  return done.settled;
}

Result<SnapshotSource> GroupStore::open_snapshot() const {
  return SnapshotSource::open(log_.freeze(rows_stream(group_, reader_.shown())));
}

}  // namespace hearth::replication
