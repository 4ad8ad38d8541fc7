#pragma once

#include <rocksdb/db.h>

namespace hearth::storage {

/// Whether writes are missing between the tables of `db`, which is open for reading, and the end of
/// its write-ahead log. RocksDB takes a manifest with a damaged record length for one whose end was
/// torn, forgets the newest tables, and replays the later writes all the same. The mark `acked`
/// cannot show that. This costs a second replay only if the folder has a table that `db` ignores.
[[nodiscard]] bool has_gap(rocksdb::DB& db);

}  // namespace hearth::storage
