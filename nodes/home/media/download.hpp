#pragma once
// The one rule for what an app gets that downloads a song or a film as one file.

#include "nodes/home/media/playback_plan.hpp"

#include <string>

namespace hearth::media {

struct Download {
  home::Rendition rendition;
  std::string file_name;
};

/// It is the original, unless that is only the first part of a film. The parts are then joined in
/// one stream, which has one sound track and no subtitles, and whose name says if any are lost.
[[nodiscard]] inline Download download_of(const home::Item& item) {
  if (item.parts.empty()) {
    return {{}, item.context.file_name};
  }
  const auto& details = item.details;
  const auto rendition = plan_playback(item, {}, {.wants_forced_only = true}).rendition;
  auto name = item.title;
  if (details.sounds.size() > 1) {
    name += " (one sound track)";
  }
  if (!details.subtitles.empty() || !details.picture_subtitles.empty()) {
    name += " (no subtitles)";
  }
  return {rendition, name.append(".").append(extension_of(item, rendition))};
}

}  // namespace hearth::media
