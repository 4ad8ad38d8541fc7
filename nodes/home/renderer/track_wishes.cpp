#include "nodes/home/renderer/track_wishes.hpp"

#include "messages/base/language.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/media/track_choice.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <fmt/format.h>
#include <optional>
#include <string_view>

namespace hearth::renderer {

namespace {

using TrackIndex = std::optional<std::uint32_t>;

const home::Subtitle& subtitle_at(const home::Item& item, std::size_t index) {
  const auto& texts = item.details.subtitles;
  return index < texts.size() ? texts[index]
                              : item.details.picture_subtitles.at(index - texts.size());
}

std::size_t subtitle_count(const home::Item& item) {
  return item.details.subtitles.size() + item.details.picture_subtitles.size();
}

TrackIndex numbered_track(const std::string& wish, std::size_t count) {
  for (std::uint32_t index = 0; index < count; ++index) {
    if (wish == std::to_string(index + 1)) {
      return index;
    }
  }
  return std::nullopt;
}

TrackIndex wished_sound(const home::Item& item, const std::string& wish) {
  const auto& sounds = item.details.sounds;
  TrackIndex best;
  const auto rank = [&sounds](std::uint32_t index) {
    return sounds[index].is_commentary ? 0 : sounds[index].is_default ? 2 : 1;
  };
  for (std::uint32_t index = 0; index < sounds.size(); ++index) {
    if (is_same_language(sounds[index].language, wish) && (!best || rank(index) > rank(*best))) {
      best = index;
    }
  }
  return best ? best : numbered_track(wish, sounds.size());
}

TrackIndex wished_subtitle(const home::Item& item, const std::string& wish) {
  const auto found = media::preferred_subtitle_track(item, wish, wish);
  return found && is_same_language(subtitle_at(item, *found).language, wish)
             ? found
             : numbered_track(wish, subtitle_count(item));
}

Error missing_track(const home::Item& item, std::string_view kind, const std::string& wish,
                    const std::vector<std::string>& names) {
  std::string list;
  for (std::size_t i = 0; i < names.size(); ++i) {
    list += fmt::format("{} {} {}", i == 0 ? "" : ",", i + 1, names[i]);
  }
  return {ErrorCode::value_invalid,
          fmt::format(R"("{}" has no {} "{}": {})", item.title, kind, wish,
                      list.empty() ? "it has none to choose from" : "choose from" + list)};
}

}  // namespace

media::PlaybackChoices choices_for(const home::Item& item, const TrackWishes& wishes) {
  media::PlaybackChoices choices;
  if (item.kind != home::ItemKind::video) {
    return choices;
  }
  choices.sound = wished_sound(item, wishes.sound);
  // A renderer that gets the original starts with its default track.
  if (const auto& language = item.context.languages.sound;
      !choices.sound && !is_same_language(media::sound_of(item, {}).language, language)) {
    choices.sound = wished_sound(item, language);
  }
  choices.subtitle = wished_subtitle(item, wishes.subtitles);
  choices.wants_forced_only = ascii_lower(wishes.subtitles) == "off";
  return choices;
}

Result<void> check_wishes(const home::Item& item, const TrackWishes& wishes) {
  if (!wishes.sound.empty() && !wished_sound(item, wishes.sound)) {
    return missing_track(item, "sound track", wishes.sound, sound_names(item));
  }
  if (!wishes.subtitles.empty() && ascii_lower(wishes.subtitles) != "off" &&
      !wished_subtitle(item, wishes.subtitles)) {
    return missing_track(item, "subtitles", wishes.subtitles, subtitle_names(item));
  }
  return {};
}

std::vector<std::string> sound_names(const home::Item& item) {
  std::vector<std::string> names;
  for (const auto& sound : item.details.sounds) {
    const auto* language = find_language(sound.language);
    const auto name = language != nullptr   ? std::string(language->name)
                      : sound.title.empty() ? "Unknown language"
                                            : sound.title;
    // As in the app, a title or the channels tell two tracks of one language apart.
    auto note = sound.title == name ? std::string() : sound.title;
    if (note.empty() && sound.is_commentary) {
      note = "commentary";
    } else if (note.empty() && sound.channels > 5) {
      note = fmt::format("{}.1", sound.channels - 1);
    }
    names.push_back(note.empty() ? name : fmt::format("{} ({})", name, note));
  }
  return names;
}

std::vector<std::string> subtitle_names(const home::Item& item) {
  std::vector<std::string> names(subtitle_count(item));
  for (std::size_t i = 0; i < names.size(); ++i) {
    names[i] = media::subtitle_name(subtitle_at(item, i));
  }
  return names;
}

}  // namespace hearth::renderer
