#pragma once

namespace hearth::moving {

/// The life of `hearth-prober database`, which `export_database` starts. It confines itself, reads
/// the copies on its descriptors with SQLite, and writes the export or else a refusal, which is a
/// phrase without a subject. Returns the exit status.
[[nodiscard]] int run_database_reader();

}  // namespace hearth::moving
