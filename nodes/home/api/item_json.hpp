#pragma once
// What the API shows, as JSON. Fields that do not apply are absent.

#include "actors/client/home_views.hpp"
#include "messages/home/home_messages.hpp"
#include "messages/home/views.hpp"
#include "nodes/home/auth/capability.hpp"

#include <array>
#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <string>

namespace hearth::gateway {

/// In the order of `home::ItemKind` and `home::Collection`.
inline constexpr std::array kind_names{"container", "audio", "video", "image"};
inline constexpr std::array collection_names{"folder", "view",  "artist",       "album",
                                             "genre",  "month", "playlistFile", "playlist",
                                             "series", "season"};

/// Makes the absolute URLs of a home's items, for one answer.
struct MediaUrls {
  const Capabilities& capabilities;
  std::string origin;  ///< Scheme, host and port.
  NodeId home;
  WallTime now;
  std::string capability = {};  ///< As in `ApiContext`.

  [[nodiscard]] std::string media_url(const home::Item& item) const;
  /// A slash and the name of a rendition complete it.
  [[nodiscard]] std::string renditions_url(const home::Item& item) const;
  [[nodiscard]] std::string art_url(const home::Item& item) const;
};

[[nodiscard]] nlohmann::ordered_json homes_json(const client::HomesView& view);
[[nodiscard]] nlohmann::ordered_json views_json();
[[nodiscard]] nlohmann::ordered_json item_json(const home::Item& item, const MediaUrls& urls);
[[nodiscard]] nlohmann::ordered_json languages_json(const home::Languages& languages);
[[nodiscard]] nlohmann::ordered_json page_json(const home::ItemsPage& page, const MediaUrls& urls);
[[nodiscard]] nlohmann::ordered_json scan_json(const home::ScanShown& shown);

/// RFC 3339, UTC; milliseconds only where there are any.
[[nodiscard]] std::string time_text(std::int64_t unix_ms);
/// Reads RFC 3339 and its looser forms, an HTTP date, and Unix seconds or milliseconds.
[[nodiscard]] std::optional<std::int64_t> time_ms_of(const std::string& text);

}  // namespace hearth::gateway
