#pragma once

namespace hearth::storage {

/// Has RocksDB create the static objects that it otherwise creates with its first database. `exit`
/// then destroys them after whatever the caller registers later. It starts no thread and touches no
/// file.
void create_rocks_statics();

}  // namespace hearth::storage
