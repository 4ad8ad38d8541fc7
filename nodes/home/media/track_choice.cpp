#include "nodes/home/media/track_choice.hpp"

#include "actors/library/names/stable_hash.hpp"
#include "messages/base/language.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/media/playback_plan.hpp"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <tuple>

namespace hearth::media {

namespace {

/// Two for the same language and region, one for the same language, and zero otherwise.
int language_match(std::string_view wanted, std::string_view offered) {
  if (!is_same_language(wanted, offered)) {
    return 0;
  }
  return language_tag(wanted) == language_tag(offered) ? 2 : 1;
}

/// A track that nobody asked for must not be able to fail the conversion.
bool is_common_sound(const home::SoundTrack& sound) {
  constexpr auto codecs = std::to_array<std::string_view>(
      {"aac", "ac3", "eac3", "dts", "truehd", "flac", "mp2", "mp3", "opus", "vorbis"});
  return sound.channels != 0 &&
         (sound.codec.starts_with("pcm_") || std::ranges::count(codecs, sound.codec) != 0);
}

/// The first index below `count` with the highest rank. An unset rank rules an index out.
template <class Rank>
std::optional<std::uint32_t> best_track(std::size_t count, const Rank& rank_of) {
  std::optional<std::uint32_t> best;
  decltype(rank_of(0)) best_rank;
  for (std::uint32_t index = 0; index < count; ++index) {
    if (const auto rank = rank_of(index); rank > best_rank) {
      best = index;
      best_rank = rank;
    }
  }
  return best;
}

/// The key of subtitles that were turned off. No track has it.
constexpr std::uint32_t subtitles_off_key = 1;

/// Adds the key of a track, which is stored. It hashes what a menu says about the track, so unlike
/// an index it also holds in the next episode, in another version, and after a file was added.
void add_track_key(std::vector<std::uint32_t>& keys, const auto& track, const std::string& traits) {
  const auto hash = home::stable_hash(language_tag(track.language) + traits + track.title);
  auto key = static_cast<std::uint32_t>(hash >> 33U) + subtitles_off_key + 1;
  while (std::ranges::count(keys, key) != 0) {  // Tracks that look alike differ by their order.
    ++key;
  }
  keys.push_back(key);
}

std::vector<std::uint32_t> sound_keys(const home::Item& item) {
  std::vector<std::uint32_t> keys;
  for (const auto& track : item.details.sounds) {
    add_track_key(keys, track, fmt::format(" {:d} ", track.is_commentary));
  }
  return keys;
}

std::vector<std::uint32_t> subtitle_keys(const home::Item& item) {
  std::vector<std::uint32_t> keys;
  for (const auto* tracks : {&item.details.subtitles, &item.details.picture_subtitles}) {
    for (const auto& track : *tracks) {
      add_track_key(keys, track,
                    fmt::format(" {:d}{:d}{:d} ", track.is_forced, track.is_for_deaf,
                                tracks == &item.details.subtitles));
    }
  }
  return keys;
}

home::ChosenTracks tracks_chosen_for(const home::Item& item) {
  const auto& chosen = item.context.languages.chosen;
  return chosen.empty() ? home::ChosenTracks{} : chosen.front();
}

std::optional<std::uint32_t> track_with_key(const std::vector<std::uint32_t>& keys,
                                            std::uint32_t key) {
  const auto found = std::ranges::find(keys, key);
  return found == keys.end() ? std::nullopt
                             : std::optional(static_cast<std::uint32_t>(found - keys.begin()));
}

}  // namespace

home::SoundTrack sound_of(const home::Item& item, std::optional<std::uint32_t> index) {
  const auto& details = item.details;
  if (details.sounds.empty()) {
    return {.codec = details.audio_codec,
            .channels = details.channels,
            .sample_rate_hz = details.sample_rate_hz};
  }
  if (index && *index < details.sounds.size()) {
    return details.sounds[*index];
  }
  return *std::ranges::max_element(details.sounds, {}, &home::SoundTrack::is_default);
}

std::optional<std::uint32_t> chosen_sound(const home::Item& item) {
  const auto key = tracks_chosen_for(item).sound;
  return key == 0 ? std::nullopt : track_with_key(sound_keys(item), key);
}

std::optional<std::uint32_t> preferred_sound(
    const home::Item& item, const std::function<bool(const home::SoundTrack&)>& plays) {
  if (const auto chosen = chosen_sound(item)) {
    return chosen;
  }
  const auto& sounds = item.details.sounds;
  const auto usual = sound_of(item, {});
  return best_track(sounds.size(), [&](std::uint32_t index) {
    const auto& sound = sounds[index];
    const bool is_like_usual = language_tag(sound.language) == language_tag(usual.language);
    // A stereo track beside a surround one is often a commentary that is not marked as one.
    const bool stands_in = plays(sound) && (sound.channels > 2 || usual.channels <= 2 ||
                                            sound.is_default || !is_like_usual);
    return std::optional(std::tuple(!sound.is_commentary,
                                    language_match(item.context.languages.sound, sound.language),
                                    sound.file == 0, is_like_usual, stands_in, sound.is_default));
  });
}

std::vector<std::uint32_t> sounds_in_other_languages(const home::Item& item,
                                                     const home::SoundTrack& chosen) {
  constexpr std::size_t others_max = 3;
  const auto& sounds = item.details.sounds;
  std::vector<std::string> tags{language_tag(chosen.language)};
  std::vector<std::uint32_t> others;
  for (std::uint32_t index = 0; index < sounds.size() && others.size() < others_max; ++index) {
    auto tag = language_tag(sounds[index].language);
    if (!sounds[index].is_commentary && is_common_sound(sounds[index]) &&
        std::ranges::count(tags, tag) == 0) {
      tags.push_back(std::move(tag));
      others.push_back(index);
    }
  }
  return others;
}

std::optional<std::uint32_t> preferred_subtitle_track(const home::Item& item,
                                                      std::string_view language,
                                                      std::string_view sound_language) {
  const auto& texts = item.details.subtitles;
  const auto& pictures = item.details.picture_subtitles;
  const bool is_sound_named = !language_tag(sound_language).empty();
  const auto spoken = is_sound_named ? sound_language : item.context.languages.sound;
  return best_track(texts.size() + pictures.size(), [&](std::uint32_t index) {
    const bool is_text = index < texts.size();
    const auto& track = is_text ? texts[index] : pictures[index - texts.size()];
    const auto match = language_match(track.is_forced ? spoken : language, track.language);
    const bool may_match =
        track.is_forced && (!is_sound_named || language_tag(track.language).empty());
    const auto rank = std::tuple(!track.is_forced, match != 0, is_text, match, !track.is_for_deaf,
                                 track.is_external, track.is_default);
    return match != 0 || may_match ? std::optional(rank) : std::nullopt;
  });
}

std::optional<std::uint32_t> usual_subtitle_track(const home::Item& item,
                                                  std::string_view sound_language) {
  const auto key = tracks_chosen_for(item).subtitles;
  if (const auto chosen = key == 0 ? std::nullopt : track_with_key(subtitle_keys(item), key)) {
    return chosen;
  }
  return preferred_subtitle_track(
      item, key == subtitles_off_key ? "" : item.context.languages.subtitles, sound_language);
}

home::Languages languages_choosing(const home::Item& item, const PlaybackChoices& choices) {
  // A track without a language says nothing about other films, and nor does a commentary.
  const auto take = [](const std::string& chosen, std::string& language) {
    language = language_tag(chosen).empty() ? language : language_tag(chosen);
  };
  auto languages = item.context.languages;
  home::ChosenTracks tracks{home::series_or_card_of(item)};
  if (const auto at = choices.sound) {
    const auto& sound = item.details.sounds.at(*at);
    tracks.sound = sound_keys(item).at(*at);
    take(sound.is_commentary ? "" : sound.language, languages.sound);
  }
  if (const auto at = choices.subtitle) {
    const auto& texts = item.details.subtitles;
    const auto& track =
        *at < texts.size() ? texts[*at] : item.details.picture_subtitles.at(*at - texts.size());
    tracks.subtitles = subtitle_keys(item).at(*at);
    take(track.language, languages.subtitles);
    languages.subtitles = track.is_forced ? "" : languages.subtitles;
  } else if (choices.wants_forced_only) {
    tracks.subtitles = subtitles_off_key;
    languages.subtitles.clear();
  }
  languages.chosen = {tracks};
  return languages;
}

std::string subtitle_name(const home::Subtitle& subtitle) {
  const auto* known = find_language(subtitle.language);
  const auto language = known != nullptr ? std::string(known->name) : subtitle.language;
  auto note = ascii_lower(subtitle.title) == ascii_lower(language) ? "" : subtitle.title;
  const auto add_note = [&note](std::string_view word) {
    if (ascii_lower(note).find(ascii_lower(word)) == std::string::npos) {
      note.append(note.empty() ? "" : ", ").append(word);
    }
  };
  add_note(subtitle.is_forced ? "forced" : "");
  add_note(subtitle.is_for_deaf ? "SDH" : "");
  const auto name = language.empty() ? "Subtitles" : language;
  return note.empty() ? name : fmt::format("{} ({})", name, note);
}

}  // namespace hearth::media
