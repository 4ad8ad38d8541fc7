#pragma once

#include <cstdint>

namespace hearth::moving {

enum class DatabaseOf : std::uint8_t { server, apple_photos };

/// The life of the `hearth-prober` that the functions of database_export.hpp start. It confines
/// itself, reads the copies on its descriptors with SQLite, and writes a JSON object or else a
/// refusal, which is a phrase without a subject. Returns the exit status.
[[nodiscard]] int run_database_reader(DatabaseOf program);

}  // namespace hearth::moving
