#include "storage/rocks_continuity.hpp"

#include "messages/base/little_endian.hpp"

#include <rocksdb/wal_filter.h>
#include <rocksdb/write_batch.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace hearth::storage {

namespace {

/// SequenceWatch applies no write, and notes where RocksDB's sequence numbers jump.
class SequenceWatch final : public rocksdb::WalFilter {
 public:
  [[nodiscard]] const char* Name() const override { return "HearthSequenceWatch"; }

  WalProcessingOption LogRecordFound(unsigned long long /*number*/, const std::string& /*name*/,
                                     const rocksdb::WriteBatch& batch,
                                     rocksdb::WriteBatch* /*replacement*/,
                                     bool* /*is_replaced*/) override {
    const auto first =
        get_le<std::uint64_t>(reinterpret_cast<const std::uint8_t*>(batch.Data().data()));
    jump_to_ = first > next_ ? first : jump_to_;
    next_ = first + batch.Count();
    return WalProcessingOption::kIgnoreCurrentRecord;
  }

  /// The first sequence number after the last jump.
  [[nodiscard]] std::uint64_t jump_to() const { return jump_to_; }

 private:
  std::uint64_t next_ = 0;
  std::uint64_t jump_to_ = 0;
};

bool ignores_a_table(rocksdb::DB& db) {
  std::vector<std::string> names;
  db.GetEnv()->GetChildren(db.GetName(), &names).PermitUncheckedError();
  std::vector<rocksdb::LiveFileMetaData> tables;
  db.GetLiveFilesMetaData(&tables);
  std::erase_if(names, [](const std::string& name) { return !name.ends_with(".sst"); });
  return names.size() > tables.size();
}

}  // namespace

bool has_gap(rocksdb::DB& db) {
  if (!ignores_a_table(db)) {
    return false;
  }
  SequenceWatch watch;
  auto options = db.GetOptions();
  options.wal_filter = &watch;
  options.max_open_files = 256;  // With all files open, RocksDB would first try another way in.
  rocksdb::DB* opened = nullptr;
  const auto status = rocksdb::DB::OpenForReadOnly(options, db.GetName(), &opened);
  const std::unique_ptr<rocksdb::DB> tables(opened);
  return status.ok() && watch.jump_to() > tables->GetLatestSequenceNumber() + 1;
}

}  // namespace hearth::storage
