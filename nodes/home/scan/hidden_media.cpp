#include "nodes/home/scan/hidden_media.hpp"

#include "actors/library/entries/artwork.hpp"
#include "actors/library/names/film_names.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/names/video_path.hpp"
#include "nodes/home/scan/song_files.hpp"

#include <algorithm>

namespace hearth::home {

namespace {

/// The place of its own JSON file among the paths of its descriptions.
std::optional<std::size_t> own_json_of(const FoundFile& file) {
  if (!file.descriptions || file.descriptions->has_borrowed_json) {
    return std::nullopt;
  }
  const auto& paths = file.descriptions->paths;
  const auto found = std::ranges::find(paths, std::string_view("json"), description_extension);
  return found == paths.end() ? std::nullopt
                              : std::optional(static_cast<std::size_t>(found - paths.begin()));
}

/// Whether the name or the folders of a video are those of a film or an episode.
bool has_path_of_film(std::string_view root, std::string_view file) {
  const VideoEvidence evidence{root, file};
  const VideoPath path(evidence);
  return path.shelf() == Shelf::films || path.is_episode || path.discs != 0 ||
         path.film.is_understood() || read_episode_name(path.name) ||
         read_season_name(path.folder().name);
}

/// A video of which nothing is known has the role of a film. Messengers and editors strip a clip of
/// its camera's tags, so only a video with some sign of a film or of music is surely no clip.
bool may_be_clip(const FoundFile& file, const FileProbed& probed) {
  const auto& item = probed.item;
  if (item.details.film.role != VideoRole::film) {
    return item.details.film.role == VideoRole::clip;
  }
  const auto is_nfo = [](const std::string& each) { return description_extension(each) == "nfo"; };
  return item.duration_ms < feature_film_ms_min && item.details.year == 0 && item.artist.empty() &&
         item.details.subtitles.empty() &&
         !has_path_of_film(probed.file.folder, probed.file.path) &&
         !(file.descriptions && std::ranges::any_of(file.descriptions->paths, is_nfo));
}

}  // namespace

bool HiddenMedia::mark(FoundFile& file) {
  const auto prober = file.type->prober;
  if (prober == Prober::playlist) {
    file.is_hidden_if_music = !exclusions_.reason_for(file.name, false, Hides::music).empty();
    return file.is_hidden_if_music;
  }
  const auto applies = [&](Hides kind, Prober usual) {
    return (prober == usual || prober == Prober::streams) &&
           !exclusions_.reason_for(file.name, false, kind).empty();
  };
  file.is_hidden_if_music = applies(Hides::music, Prober::tags);
  file.is_hidden_if_photo = applies(Hides::photos, Prober::picture);
  file.is_in_takeout_bin = prober != Prober::tags && exclusions_.is_in_takeout_bin();
  if (file.descriptions) {
    file.descriptions->stamp ^= file.exclusion_bits();
  }
  return (file.is_in_takeout_bin && !own_json_of(file)) ||
         (prober == Prober::picture && file.is_hidden_if_photo && !may_be_artwork(file));
}

bool HiddenMedia::may_be_artwork(const FoundFile& file) {
  const auto likeness = artwork_name(file.name);
  if (likeness >= ArtworkName::unless_dated ||
      (file.descriptions && file.descriptions->is_poster)) {
    return true;
  }
  if (likeness == ArtworkName::none && film_key(file.name) != "show" &&
      !is_cover_path(file.path())) {
    return false;
  }
  if (!has_music_or_films_) {
    const auto is_subject = [&](const std::string& name) {
      return is_song_name(name) ||
             (is_film_name(name) && !is_camera_name(display_name(stem_of(name))) &&
              has_path_of_film(root_, join_path(file.folder->path, name)));
    };
    has_music_or_films_ = std::ranges::any_of(listing_.files, is_subject) ||
                          std::ranges::any_of(listing_.folders, is_disc_folder);
  }
  return *has_music_or_films_;
}

bool is_hidden_by_takeout(const FoundFile& file, std::string_view media_folder) {
  // The first answer is that for the file itself.
  if (const auto json = file.is_in_takeout_bin ? own_json_of(file) : std::nullopt;
      json && !file.descriptions->answers.at(*json + 1).readable) {
    return true;
  }
  if (!file.descriptions ||
      std::ranges::none_of(file.descriptions->answers, &ProbeAnswer::is_hidden)) {
    return false;
  }
  const bool is_chosen =
      file.folder->parent == nullptr && is_takeout_bin(split_path(media_folder).second, true);
  return !is_chosen;
}

bool is_excluded(const FoundFile& file, const FileProbed& probed) {
  const auto& item = probed.item;
  switch (item.kind) {
    case ItemKind::audio: return file.is_hidden_if_music && !item.details.is_audiobook;
    case ItemKind::video: return file.is_hidden_if_photo && may_be_clip(file, probed);
    case ItemKind::image:  // A picture with a date is on the timeline, however it is named.
      return file.is_hidden_if_photo && item.taken_at_s &&
             artwork_name(file.name) != ArtworkName::certain;
    case ItemKind::container: break;
  }
  return false;
}

std::string_view reason_for_hiding(const FoundFile& file) {
  if (file.is_hidden_if_photo) {
    return hidden_by_android;
  }
  const auto is_json = [](const std::string& path) {
    return description_extension(path) == "json";
  };
  const bool has_json = file.descriptions && std::ranges::any_of(file.descriptions->paths, is_json);
  return file.is_hidden_if_music && !has_json ? hidden_by_navidrome : hidden_by_google;
}

}  // namespace hearth::home
