#pragma once
// A directory cannot start without writing, since it must remember its votes. So `hearth serve`
// keeps a file of up to 64 MiB in its data folder, which it gives up when the disk is full.

#include <filesystem>

namespace hearth::cli {

/// Makes the reserve in `server` whole, if the disk has room to spare.
void refill_disk_reserve(const std::filesystem::path& server);

/// Frees half of the reserve if the disk is full. The rest is for later starts.
void draw_on_disk_reserve(const std::filesystem::path& server);

}  // namespace hearth::cli
