#include "actors/replication/snapshot_source.hpp"

#include "actors/replication/group_rows.hpp"
#include "actors/replication/snapshot_chunk.hpp"
#include "messages/base/check.hpp"

#include <utility>

namespace hearth::replication {

SnapshotSource::SnapshotSource(std::unique_ptr<storage::FrozenRows> rows, Index index)
    : rows_(std::move(rows)), index_(index), begins_(1) {}

Result<SnapshotSource> SnapshotSource::open(std::unique_ptr<storage::FrozenRows> rows) {
  Result<Applied> applied = Applied();
  const auto read = rows->read({}, 0, [&applied](std::string_view key, BytesView value) {
    applied = key == applied_key ? decode_applied(value) : applied;
    return applied ? Result<void>() : applied.error();
  });
  if (!read) {
    return read.error();
  }
  return SnapshotSource(std::move(rows), applied.value().index);
}

Result<std::optional<std::uint32_t>> SnapshotSource::measure(std::size_t chunks_max) {
  for (; !measured_ && chunks_max > 0; --chunks_max) {
    auto next = rows_->read(begins_.back(), chunk_bytes,
                            [](std::string_view, BytesView) { return Result<void>(); });
    if (!next) {
      return next.error();
    }
    if (next.value().empty()) {
      measured_ = true;
    } else {
      begins_.push_back(std::move(next.value()));
    }
  }
  return measured_ ? std::optional(static_cast<std::uint32_t>(begins_.size())) : std::nullopt;
}

Result<Bytes> SnapshotSource::chunk(std::uint32_t position) const {
  HEARTH_CHECK(measured_ && position < begins_.size());
  Bytes bytes;
  bytes.reserve(limits::snapshot_chunk_bytes_max);
  const auto read =
      rows_->read(begins_[position], chunk_bytes, [&bytes](std::string_view key, BytesView value) {
        add_row(bytes, key, value);
        return Result<void>();
      });
  if (!read) {
    return read.error();
  }
  HEARTH_CHECK(bytes.size() <= limits::snapshot_chunk_bytes_max);
  return bytes;
}

}  // namespace hearth::replication
