#pragma once

#include "nodes/home/jellyfin/parameters.hpp"

#include <filesystem>

namespace hearth::jellyfin {

/// Android TV keeps about 1 KiB for each library, and a thousand playlists take 35 KiB.
inline constexpr std::size_t app_store_bytes_max = std::size_t{128} << 10U;

/// AppStore is the file with what only one app needs: its display settings, and which playlists it
/// has created. Losing it gives the app no right, so a damaged file counts as an empty one.
class AppStore {
 public:
  explicit AppStore(std::filesystem::path file);

  [[nodiscard]] bool is_empty() const { return values_.empty(); }
  /// Null if there is none.
  [[nodiscard]] const Json& get(const std::string& key) const;
  /// Returns when it is durable. Errors: `limit_reached`, `format_newer`, and those of files.
  [[nodiscard]] Result<void> put(const std::string& key, Json value);

 private:
  std::filesystem::path file_;
  Json values_ = Json::object();
  std::optional<Error> refusal_;  ///< Why the file must not be overwritten.
};

}  // namespace hearth::jellyfin
