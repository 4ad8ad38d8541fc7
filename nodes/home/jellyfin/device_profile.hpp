#pragma once
// Translates what an app says that it plays into the terms of `media::plan_playback`.

#include "nodes/home/jellyfin/parameters.hpp"
#include "nodes/home/media/playback_plan.hpp"

namespace hearth::jellyfin {

/// The most entries in any list of a profile.
inline constexpr std::size_t profile_entries_max = 256;

/// DeviceProfile has all its texts in lower case. An empty list of names accepts every name.
struct DeviceProfile {
  struct Condition {
    std::string property;
    std::string comparison;
    Words values;
  };

  /// The lists of a profile share this type, and each uses some of its members.
  struct Entry {
    std::string type = {};
    Words containers = {};
    Words video_codecs = {};
    Words audio_codecs = {};
    Words codecs = {};        ///< Or the formats of subtitles.
    std::string method = {};  ///< A stream's protocol, or how subtitles are delivered.
    std::vector<Condition> conditions = {};
    std::vector<Condition> applies_if = {};
  };

  std::vector<Entry> files = {};
  std::vector<Entry> streams = {};
  std::vector<Entry> decoders = {};
  std::vector<Entry> subtitles = {};
  std::uint32_t bitrate_max_kbps = 0;
  std::uint32_t channels_max = 0;

  [[nodiscard]] bool takes_subtitles(std::string_view format, std::string_view method) const;
  /// Whether the app reads such subtitles from the original file.
  [[nodiscard]] bool embeds(std::string_view format) const {
    return takes_subtitles(format, "embed");
  }
};

/// Null gives the profile that plays everything. Error: `value_invalid`.
[[nodiscard]] Result<DeviceProfile> read_profile(const Json& json);

/// The version of `film` that suits the app best.
[[nodiscard]] ItemId version_for(const DeviceProfile& profile, const home::Item& film);
[[nodiscard]] media::PlaybackPlan plan_for(const DeviceProfile& profile, const home::Item& item,
                                           media::PlaybackChoices choices);

// Jellyfin's names for the properties of a file.
[[nodiscard]] std::string container_name(const home::Item& item);
[[nodiscard]] std::string range_name(const home::PictureTraits& picture);
[[nodiscard]] std::string picture_subtitle_codec(const home::Item& film);

}  // namespace hearth::jellyfin
