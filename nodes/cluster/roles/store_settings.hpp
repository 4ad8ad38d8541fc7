#pragma once
// The setting `store.location` of directories, super-peers, edges, `hearth serve` and `hearth up`.

#include "nodes/common/process/node_options.hpp"
#include "nodes/common/support/config/config.hpp"

#include <filesystem>
#include <string>

namespace hearth::cli {

[[nodiscard]] Setting store_setting();

/// `node_options`, with the store opened. Errors: also `value_invalid`, of `store::open_store`.
[[nodiscard]] Result<NodeOptions> server_node_options(const Settings& settings);

/// The location that all servers below `data` share. It is the first of `flag`,
/// HEARTH_STORE__LOCATION, the file store.toml in `data`, and the folder `store` in `data`.
/// Errors: `value_invalid`, and those of reading.
[[nodiscard]] Result<std::string> shared_store_location(const std::filesystem::path& data,
                                                        const std::string& flag);

/// The content of a store.toml that names `location`, which must be UTF-8.
[[nodiscard]] std::string store_settings_text(const std::string& location);

/// Writes store.toml in `data`, or removes it if `location` is the default.
[[nodiscard]] Result<void> remember_store(const std::filesystem::path& data,
                                          const std::string& location);

}  // namespace hearth::cli
