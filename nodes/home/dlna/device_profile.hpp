#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/http/message.hpp"
#include "nodes/home/media/playback_plan.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::dlna {

/// What one family of devices plays, and how it deviates from the standard. The members are named
/// like the keys of the profiles file, which docs/configuration.md explains.
struct DeviceProfile {
  std::string name = {};
  std::vector<std::string> match = {};  ///< In lower case.
  std::vector<std::string> addresses = {};
  std::string variant_of = {};
  std::vector<std::string> models = {};  ///< Wildcard patterns in lower case.
  media::DeviceAbilities abilities = {};
  std::uint32_t bitrate_max_kbps = 0;
  std::map<std::string, std::string> mime_names = {};
  std::string mpegts_profile = {};
  bool video_profile_names = true;
  bool offers_fallback = false;
  bool large_covers = false;
  bool cover_resource = false;
  bool simple_dates = false;
  bool ignores_sort = false;
  bool ignores_filter = false;
  bool dotted_titles = false;
  bool microsoft_description = false;
  bool samsung_extensions = false;
  bool bookmarks_in_ms = false;
  bool reads_embedded_subtitles = false;
  // The rest are no keys of the file.
  bool is_users = false;  ///< A user's file states its formats, so they beat a Sink list.
  /// The kinds that a renderer's Sink list has no format for.
  std::set<home::ItemKind> missing_kinds = {};
};

/// The library's name for a MIME type in lower case, such as audio/flac for audio/x-flac.
[[nodiscard]] std::string canonical_mime(const std::string& mime);

/// DeviceProfiles finds the profile of a device. References to profiles stay valid.
class DeviceProfiles {
 public:
  /// The built-in profiles, extended by those of `file` unless it is empty.
  /// Errors: those of `read_toml_file`; `value_invalid` with the file and line.
  [[nodiscard]] static Result<DeviceProfiles> load(const std::filesystem::path& file);

  [[nodiscard]] const DeviceProfile& of_request(const http::Request& request) const;
  /// The Sink list decides which MIME types it gets, and its profile which codecs and limits.
  [[nodiscard]] const DeviceProfile& of_renderer(const std::string& address,
                                                 std::string_view description,
                                                 std::string_view sink);
  /// The default profile if none has this name.
  [[nodiscard]] const DeviceProfile& named(std::string_view name) const;

 private:
  [[nodiscard]] const DeviceProfile& matching(const std::string& address,
                                              std::string_view text) const;

  std::deque<DeviceProfile> profiles_;  ///< The default is the first. The last match wins.
  std::size_t derived_count_ = 0;
};

}  // namespace hearth::dlna
