#include "nodes/home/scan/hidden_media.hpp"

#include "actors/library/entries/artwork.hpp"
#include "actors/library/names/film_names.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/legacy_text.hpp"
#include "nodes/home/scan/song_files.hpp"

#include <algorithm>

namespace hearth::home {

bool HiddenMedia::mark(FoundFile& file) {
  const auto prober = file.type->prober;
  const auto applies = [&](Hides kind, Prober usual) {
    return (prober == usual || prober == Prober::streams) &&
           !exclusions_.reason_for(file.name, false, kind).empty();
  };
  file.is_hidden_if_music = applies(Hides::music, Prober::tags);
  file.is_hidden_if_photo = applies(Hides::photos, Prober::picture);
  if (file.descriptions) {
    file.descriptions->stamp ^= file.exclusion_bits();
  }
  return prober == Prober::picture && file.is_hidden_if_photo && !may_be_artwork(file);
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
    const auto is_subject = [](const std::string& name) {
      return is_song_name(name) ||
             (is_film_name(name) && !is_camera_name(display_name(stem_of(name))));
    };
    has_music_or_films_ = std::ranges::any_of(listing_.files, is_subject) ||
                          std::ranges::any_of(listing_.folders, is_disc_folder);
  }
  return *has_music_or_films_;
}

bool is_hidden_by_takeout(const FoundFile& file, std::string_view media_folder) {
  if (!file.descriptions ||
      std::ranges::none_of(file.descriptions->answers, &ProbeAnswer::is_hidden)) {
    return false;
  }
  const bool is_chosen =
      file.folder->parent == nullptr && is_takeout_bin(split_path(media_folder).second);
  return !is_chosen;
}

bool is_excluded(const FoundFile& file, const Item& item) {
  switch (item.kind) {
    case ItemKind::audio: return file.is_hidden_if_music && !item.details.is_audiobook;
    case ItemKind::video:
      return file.is_hidden_if_photo && item.details.film.role == VideoRole::clip;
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
