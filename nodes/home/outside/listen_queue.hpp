#pragma once
// The plays that wait for ListenBrainz. Each is a file of its own, so that adding one rewrites
// nothing and a torn write loses no other.

#include "messages/home/item.hpp"
#include "nodes/home/outside/service_json.hpp"

#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace hearth::outside {

struct Listen {
  std::string name;  ///< Of its file. Names sort by time.
  std::string json;  ///< As ListenBrainz takes it.
};

/// Nothing for what is no song, and for a song without an artist, which ListenBrainz refuses.
[[nodiscard]] std::optional<Listen> listen_of(const home::Item& item, std::int64_t at_ms);

/// Does not wait for the disk: the listen survives the process at once, and a power cut after
/// `sync_listens`. Errors: those of `file_error`.
[[nodiscard]] Result<void> add_listen(const std::filesystem::path& folder, const Listen& listen);

[[nodiscard]] std::set<std::string> listen_names(const std::filesystem::path& folder);

/// Leaves out those that are damaged.
[[nodiscard]] Json read_listens(const std::filesystem::path& folder,
                                const std::vector<std::string>& names);

/// Waits until the files and their names are on the disk.
void sync_listens(const std::filesystem::path& folder, const std::vector<std::string>& names);

}  // namespace hearth::outside
