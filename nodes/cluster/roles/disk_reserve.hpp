#pragma once
// A node cannot start without writing to its log. So it keeps a file of up to 64 MiB in its data
// folder, which it gives up when the disk is full. `hearth serve` keeps one for all its processes.

#include <cstdint>
#include <filesystem>

namespace hearth::cli {

/// Only a directory's log is large. The value divides the size.
enum class Reserve : std::uint8_t { whole = 1, quarter = 4 };

/// Brings the reserve in `folder` to its size, if the disk has room to spare.
void refill_disk_reserve(const std::filesystem::path& folder, Reserve size = Reserve::whole);

/// Frees half of the reserve if the disk is full. The rest is for later starts.
void draw_on_disk_reserve(const std::filesystem::path& folder);

}  // namespace hearth::cli
