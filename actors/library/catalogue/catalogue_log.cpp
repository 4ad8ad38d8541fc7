#include "actors/library/catalogue/catalogue_log.hpp"

#include "messages/envelope/codec.hpp"
#include "storage/crc32c.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

namespace hearth::home {

namespace {

/// This text is stored as the log's snapshot, to say that the rows hold the whole catalogue. Its
/// length is no multiple of 8, so an old release fails to parse it as Cap'n Proto and cannot start.
constexpr std::string_view rows_marker = "hearth catalogue rows 1";
constexpr std::string_view any_rows_marker = "hearth catalogue ";
static_assert(rows_marker.size() % 8 != 0);

using CatalogueRows = std::map<std::string, std::optional<Bytes>>;

std::string key_with(std::string_view prefix, const ItemId& id) {
  std::string key(prefix);
  key.append(reinterpret_cast<const char*>(id.bytes.data()), ItemId::size);
  return key;
}

/// The key starts with the parent, so a folder's files are adjacent and load much faster.
std::string entry_row_key(const ItemId& parent, const ItemId& id) {
  return key_with(key_with("e", parent), id);
}

CatalogueRows changed_rows(const CatalogueStore& store, const StoreChanges& changes) {
  CatalogueRows rows;
  for (const auto& [parent, id] : changes.vacated) {
    rows.try_emplace(entry_row_key(parent, id));
  }
  for (const auto slot : changes.slots) {
    if (store.is_used(slot) && !store.at(slot).is_cue_track()) {
      CatalogueSnapshot part;
      part.entries.push_back(store.entry(slot));
      rows[entry_row_key(store.at(slot).parent, store.at(slot).id)] = encode(part);
    }
  }
  const auto add = [&rows](const char* prefix, const auto& ids, const auto& table, auto list) {
    for (const auto& id : ids) {
      auto& value = rows[key_with(prefix, id)];
      if (const auto found = table.find(id); found != table.end()) {
        CatalogueSnapshot part;
        (part.*list).push_back(found->second);
        value = encode(part);
      }
    }
  };
  add("g", changes.gone, store.gone(), &CatalogueSnapshot::gone);
  add("r", changes.rejected, store.rejected(), &CatalogueSnapshot::rejected);
  return rows;
}

Result<void> restore_part(BytesView bytes, CatalogueMachine& catalogue) {
  HEARTH_TRY_VALUE(part, decode<CatalogueSnapshot>(bytes));
  catalogue.restore(part);
  return {};
}

/// Whether the log's rows name exactly the items of `store`. A damaged row makes it false too.
bool agrees_with_rows(const storage::LogReader& log, const CatalogueStore& store) {
  auto lacking = store.gone().size() + store.rejected().size();
  for (const auto slot : store.slots()) {
    lacking += store.at(slot).is_cue_track() ? 0U : 1U;
  }
  bool agrees = true;
  const auto read = log.rows(CatalogueLog::stream, "", [&](std::string_view key, BytesView) {
    ItemId id;
    std::ranges::copy(key.substr(key.size() - std::min(key.size(), ItemId::size)),
                      id.bytes.begin());
    const auto slot = store.find(id);
    agrees = agrees && (key.starts_with('g') ? store.gone().contains(id)
                        : key.starts_with('r')
                            ? store.rejected().contains(id)
                            : slot != no_slot && key == entry_row_key(store.at(slot).parent, id));
    --lacking;
    return Result<void>();
  });
  return read && agrees && lacking == 0;
}

}  // namespace

Result<void> CatalogueLog::recover(const storage::LogReader& log, CatalogueMachine& catalogue) {
  const auto last = log.last_sequence(stream);
  auto found = log.snapshot(stream);
  HEARTH_TRY(last);
  HEARTH_TRY(found);
  sequence_ = last.value();
  const auto snapshot = std::move(found.value()).value_or(storage::Snapshot{});
  const std::string_view marker(reinterpret_cast<const char*>(snapshot.state.data()),
                                snapshot.state.size());
  Result<void> recovered;
  if (marker == rows_marker) {
    marker_at_ = snapshot.sequence;
    recovered = log.rows(stream, "", [&](std::string_view, BytesView value) {
      return restore_part(value, catalogue);
    });
    // Note the last record's number and checksum. They stay unknown if a repair dropped it.
    static_cast<void>(log.replay(stream, sequence_ - 1, [this](auto number, BytesView record) {
      position_ = {number, storage::crc32c(record)};
      return Result<void>();
    }));
  } else if (marker.starts_with(any_rows_marker)) {
    return Error{ErrorCode::format_newer, "a later version of Hearth stored this library: upgrade"};
  } else {
    recovered = recover_without_rows(log, snapshot, catalogue);
  }
  static_cast<void>(catalogue.take_changes());
  return recovered;
}

bool CatalogueLog::catch_up(const storage::LogReader& log, const Position& position,
                            CatalogueMachine& catalogue) {
  const auto marker = log.snapshot(stream);
  if (position.sequence == 0 || !marker || !marker.value() ||
      marker.value()->state != Bytes(rows_marker.begin(), rows_marker.end())) {
    return false;
  }
  Position reached;
  const auto take = [&](storage::Sequence number, BytesView record) -> Result<void> {
    reached = {number, storage::crc32c(record)};
    if (number == position.sequence) {
      return reached == position ? Result<void>()
                                 : Error{ErrorCode::log_corrupt, "another history"};
    }
    HEARTH_TRY_VALUE(event, decode<CatalogueEvent>(record));
    catalogue.apply(event);
    return {};
  };
  // Checking a larger catalogue against its rows would double the startup time. There the daily
  // backup or a compaction finds damaged rows, and a repair then deletes the cached index file.
  constexpr std::size_t compared_entries_max = 20'000;
  const auto& store = catalogue.store();
  if (!log.replay(stream, position.sequence - 1, take) || reached.sequence == 0 ||
      (store.size() <= compared_entries_max && !agrees_with_rows(log, store))) {
    return false;
  }
  position_ = reached;
  sequence_ = reached.sequence;
  marker_at_ = marker.value()->sequence;
  return true;
}

Result<void> CatalogueLog::recover_without_rows(const storage::LogReader& log,
                                                const storage::Snapshot& snapshot,
                                                CatalogueMachine& catalogue) {
  if (snapshot.sequence != 0) {
    HEARTH_TRY(restore_part(snapshot.state, catalogue));
  }
  auto replayed = log.replay(stream, snapshot.sequence, [&](auto, BytesView bytes) -> Result<void> {
    HEARTH_TRY_VALUE(event, decode<CatalogueEvent>(bytes));
    catalogue.apply(event);
    return {};
  });
  HEARTH_TRY(replayed);
  return log.rows(stream, "", [this](std::string_view key, BytesView) {
    leftovers_.emplace(key);
    return Result<void>();
  });
}

storage::Append CatalogueLog::record(const std::vector<CatalogueEvent>& events,
                                     const CatalogueStore& store, const StoreChanges& changes) {
  storage::Append append;
  append.stream = stream;
  for (const auto& event : events) {
    append.records.push_back(encode(event));
  }
  if (marker_at_ == 0) {
    write_all_rows(store, append);
  } else {
    for (auto& [key, value] : changed_rows(store, changes)) {
      append.rows.push_back({key, std::move(value)});
    }
  }
  const auto first = sequence_ + 1;
  sequence_ += events.size();
  position_ = {sequence_, storage::crc32c(append.records.back())};
  if (marker_at_ == 0 || sequence_ - marker_at_ >= trim_after_) {
    append.snapshot = Bytes(rows_marker.begin(), rows_marker.end());
    append.trim_below = first;
    marker_at_ = sequence_;
  }
  return append;
}

/// Converts a log without valid rows: adds a row for every item to `append`, and deletes stale
/// rows. The new rows bypass the write buffers, and count only once `rows_marker` is stored too.
void CatalogueLog::write_all_rows(const CatalogueStore& store, storage::Append& append) {
  StoreChanges all;
  all.slots = store.slots();
  for (const auto& [id, gone] : store.gone()) {
    all.gone.push_back(id);
  }
  for (const auto& [id, rejected] : store.rejected()) {
    all.rejected.push_back(id);
  }
  for (auto& [key, value] : changed_rows(store, all)) {
    leftovers_.erase(key);
    append.staged.push_back({key, std::move(value)});
  }
  for (const auto& key : std::exchange(leftovers_, {})) {
    append.rows.push_back({key, std::nullopt});
  }
}

}  // namespace hearth::home
