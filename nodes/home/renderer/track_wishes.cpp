#include "nodes/home/renderer/track_wishes.hpp"

#include "messages/base/language.hpp"
#include "messages/base/text.hpp"
#include "messages/home/personal_commands.hpp"
#include "nodes/home/media/track_choice.hpp"

#include <algorithm>
#include <array>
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

TrackIndex wished_sound(home::Item item, const std::string& wish) {
  item.context.languages = {wish};
  const auto found = media::preferred_sound(item, [](const auto& /*sound*/) { return true; });
  const auto& sounds = item.details.sounds;
  return found && is_same_language(sounds[*found].language, wish)
             ? found
             : numbered_track(wish, sounds.size());
}

TrackIndex wished_subtitle(const home::Item& item, const std::string& wish) {
  const auto found = media::preferred_subtitle_track(item, wish, wish);
  return found && is_same_language(subtitle_at(item, *found).language, wish)
             ? found
             : numbered_track(wish, subtitle_count(item));
}

/// It names no title, because whoever asks may not see the item.
Error missing_track(std::string_view kind, const std::string& wish,
                    const std::vector<std::string>& names) {
  std::string list;
  for (std::size_t i = 0; i < names.size(); ++i) {
    list += fmt::format("{} {} {}", i == 0 ? "" : ",", i + 1, names[i]);
  }
  return {ErrorCode::value_invalid,
          fmt::format(R"(what is to play has no {} "{}": {})", kind, wish,
                      list.empty() ? "it has none to choose from" : "choose from" + list)};
}

}  // namespace

media::PlaybackChoices choices_for(const home::Item& item, const TrackWishes& wishes) {
  media::PlaybackChoices choices;
  if (item.kind != home::ItemKind::video) {
    return choices;
  }
  choices.sound = wished_sound(item, wishes.sound);
  choices.subtitle = wished_subtitle(item, wishes.subtitles);
  choices.wants_forced_only = ascii_lower(wishes.subtitles) == "off";
  return choices;
}

Result<void> check_wishes(const home::Item& item, const TrackWishes& wishes) {
  const auto fulfils = [&wishes](const auto& each) { return check_wishes(each, wishes).ok(); };
  if (std::ranges::any_of(item.versions, fulfils)) {
    return {};
  }
  if (!wishes.sound.empty() && !wished_sound(item, wishes.sound)) {
    return missing_track("sound track", wishes.sound, sound_names(item));
  }
  if (!wishes.subtitles.empty() && ascii_lower(wishes.subtitles) != "off" &&
      !wished_subtitle(item, wishes.subtitles)) {
    return missing_track("subtitles", wishes.subtitles, subtitle_names(item));
  }
  return {};
}

Task<> remember_wishes(std::shared_ptr<media::MediaSource> source, NodeId home, ItemId file,
                       TrackWishes wishes) {
  const media::Library library(*source, home);
  const auto item = co_await library.show(file);
  const auto choices = choices_for(item, wishes);
  if (choices.sound || choices.subtitle || choices.wants_forced_only) {
    const home::PersonalChange change{home::SetLanguages{media::languages_choosing(item, choices)}};
    co_await library.record(change);
  }
  co_return {};
}

Task<bool> is_within_album(media::Library library, const TrackList& list, const home::Item& song) {
  const auto album = song.context.album;
  if (list.ids.size() == 1 || list.unshuffled || album.is_zero()) {
    co_return list.ids.size() == 1;
  }
  const std::array neighbours{
      list.ids[list.index == 0 ? 1 : list.index - 1],
      list.ids[list.index + 1 == list.ids.size() ? list.index - 1 : list.index + 1]};
  for (const auto& id : neighbours) {
    const auto other = co_await library.show(id).result();
    if (other && other.value().context.album == album) {
      co_return true;
    }
  }
  co_return false;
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
