#pragma once

#include "messages/home/item.hpp"
#include "messages/home/rendition.hpp"
#include "nodes/home/subsonic/parameters.hpp"

#include <cstdint>
#include <string>

namespace hearth::subsonic {

/// The options of the method `stream`. Zero and empty mean no preference.
struct StreamOptions {
  std::string format = {};  ///< Lower case.
  std::uint32_t bitrate_max_kbps = 0;
  std::uint64_t start_ms = 0;
  std::uint32_t width_max = 0;
  std::uint32_t height_max = 0;
  bool needs_length = false;
};

[[nodiscard]] StreamOptions read_stream_options(Parameters& parameters);

/// Apps do not say what they play, so a film comes in H.264 if it has such a version.
[[nodiscard]] home::Item choose_version(const home::Item& item, const StreamOptions& options);

/// The original if it satisfies `options`. A format that Hearth cannot make is only a preference,
/// and is ignored.
[[nodiscard]] home::Rendition choose_rendition(const home::Item& item,
                                               const StreamOptions& options);

}  // namespace hearth::subsonic
