#include "nodes/home/dlna/tag_update.hpp"

#include "nodes/home/dlna/wire_text.hpp"

namespace hearth::dlna {

namespace {

/// The text of the first element that `start_tag` opens. Empty if there is none.
std::string_view text_after(std::string_view tags, std::string_view start_tag) {
  const auto at = tags.find(start_tag);
  const auto rest = at == std::string_view::npos ? "" : tags.substr(at + start_tag.size());
  return rest.substr(0, rest.find('<'));
}

}  // namespace

std::optional<home::PersonalChange> change_of_tags(std::string_view tags) {
  const auto position = parse_play_time(text_after(tags, "<upnp:lastPlaybackPosition>"));
  // Kodi misnames the standard's playbackCount.
  const auto kodis_count = parse_number(text_after(tags, "<upnp:playCount>"));
  const auto count =
      kodis_count ? kodis_count : parse_number(text_after(tags, "<upnp:playbackCount>"));
  if (position && count.value_or(0) == 0) {
    return home::PersonalChange{home::SetPosition{.position_ms = *position}};
  }
  if (!count) {
    return std::nullopt;
  }
  if (position) {
    return home::PersonalChange{home::CountPlay{}};
  }
  return *count == 0 ? home::PersonalChange{home::SetUnwatched{}}
                     : home::PersonalChange{home::SetWatched{}};
}

}  // namespace hearth::dlna
