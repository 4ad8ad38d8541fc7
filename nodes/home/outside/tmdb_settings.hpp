#pragma once
// What the owner has decided about TMDB. `data` is the home's data folder. Errors of saving: those
// of `save_versioned`.

#include "nodes/home/outside/tmdb_client.hpp"

#include <map>

namespace hearth::outside {

inline constexpr const char* tmdb_access_file = "outside/tmdb.json";

/// The ids that the owner has picked, by `key_of`. Zero: that name is to be left alone.
using TmdbPicks = std::map<std::string, std::uint32_t>;

[[nodiscard]] TmdbAccess load_access(const std::filesystem::path& data);
[[nodiscard]] Result<void> save_access(const std::filesystem::path& data, const TmdbAccess& access);
[[nodiscard]] TmdbPicks load_picks(const std::filesystem::path& data);
[[nodiscard]] Result<void> save_picks(const std::filesystem::path& data, const TmdbPicks& picks);

/// Turns "de", "pt_br" or "de_DE.UTF-8" into TMDB's form. Error: `value_invalid`.
[[nodiscard]] Result<std::string> read_tmdb_language(std::string_view typed);

}  // namespace hearth::outside
