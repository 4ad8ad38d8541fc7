#pragma once
// What an app of the extension "transcoding" says that it plays, and what it therefore gets.

#include "messages/base/result.hpp"
#include "messages/home/item.hpp"
#include "messages/home/rendition.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::subsonic {

/// A DirectPlayProfile or a TranscodingProfile. Names are in lower case, and no names accept all.
struct PlayProfile {
  std::vector<std::string> containers;
  std::vector<std::string> codecs;
  std::uint32_t channels_max = 0;
  bool takes_http = true;
};

struct CodecLimitation {
  std::string codec;
  std::string property;    ///< Such as "audioChannels".
  std::string comparison;  ///< Such as "LessThanEqual".
  std::vector<std::uint64_t> values;
  bool is_required = true;  ///< One that is not only shapes a conversion.
};

/// The specification's ClientInfo, without its transcoding to HLS. A limit of zero means none.
struct ClientInfo {
  std::uint32_t bitrate_max_kbps = 0;
  std::uint32_t transcoded_max_kbps = 0;
  std::vector<PlayProfile> direct = {};
  std::vector<PlayProfile> targets = {};  ///< The preferred one first.
  std::vector<CodecLimitation> limitations = {};
};

/// Error: `value_invalid`.
[[nodiscard]] Result<ClientInfo> read_client_info(std::string_view json);

/// The specification's StreamDetails. Zero means unknown.
struct StreamDetails {
  std::string container;
  std::string codec;
  std::uint64_t channels = 0;
  std::uint64_t bits_per_second = 0;
  std::uint64_t sample_rate_hz = 0;
  std::uint64_t bit_depth = 0;
};

[[nodiscard]] StreamDetails stream_details(const home::Item& song,
                                           const home::Rendition& rendition);

struct TranscodeDecision {
  std::optional<home::Rendition> rendition;  ///< Unset: the app plays nothing that Hearth makes.
  /// Why it is not the original: one for each of the app's direct-play profiles, and at least one.
  std::vector<std::string> reasons = {};
};

/// Puts the app's profiles to `media::plan_playback`, and takes the first plan that they allow.
[[nodiscard]] TranscodeDecision decide_transcode(const home::Item& song, const ClientInfo& client);

}  // namespace hearth::subsonic
