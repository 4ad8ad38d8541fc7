#include "actors/access/hidden_place.hpp"

#include "actors/library/entries/artwork.hpp"

#include <string>

namespace hearth::home {

namespace {

/// Cameras and people write the place into any of these. The name, the date and the camera stay.
void drop_free_texts(Item& item) {
  auto& details = item.details;
  const auto& name = item.context.file_name;
  item.title = name.empty() ? item.title : name.substr(0, name.rfind('.'));
  for (auto* text : {&item.artist, &item.album, &details.album_artist, &details.genre,
                     &details.film.plot, &details.film.edition}) {
    text->clear();
  }
  std::erase_if(details.tags,
                [](auto& tag) { return tag.first != "camera" && tag.first != "date"; });
  details.film.credits = {};
  details.subtitles.clear();
  details.picture_subtitles.clear();
  details.chapters.clear();
  for (auto& sound : details.sounds) {
    sound.title.clear();
  }
}

}  // namespace

Withheld withheld_by(const Grant& link) {
  if (link.place == PlaceRule::unstated) {
    return link.hides_originals ? Withheld::all_but_songs : Withheld::nothing;
  }
  return link.place == PlaceRule::shown ? Withheld::nothing : Withheld::recordings;
}

bool is_from_camera(const Item& picture) {
  const auto& tags = picture.details.tags;
  return picture.taken_at_s || tags.contains("camera") || tags.contains("gps");
}

bool may_hold_place(const Item& item) {
  if (item.kind == ItemKind::image) {
    return is_from_camera(item) ||
           artwork_name(item.context.file_name) < ArtworkName::needs_subject;
  }
  const auto role = item.details.film.role;
  // A video has no role until this release has scanned it, but no camera writes Matroska files.
  const bool is_clip = role == VideoRole::none
                           ? item.extension != "mkv"
                           : role == VideoRole::clip || role == VideoRole::motion;
  return item.kind == ItemKind::video && (is_clip || item.details.tags.contains("gps"));
}

bool withholds(Withheld rule, const Item& item) {
  return rule == Withheld::recordings ? may_hold_place(item)
                                      : rule != Withheld::nothing && item.kind != ItemKind::audio;
}

void describe_rendered(Item& item, Withheld rule) {
  for (auto& version : item.versions) {
    describe_rendered(version, rule);
  }
  if (rule == Withheld::all_but_songs) {
    item.art_extension.clear();
  }
  if (!withholds(rule, item)) {
    return;
  }
  if (may_hold_place(item)) {
    drop_free_texts(item);
  }
  item.details.tags.emplace(withheld_tag, "hidden");
  item.art_extension.clear();
  if (item.kind == ItemKind::image) {
    item.mime = "image/jpeg";
    item.extension = "jpg";
    auto& name = item.context.file_name;
    name = name.substr(0, name.rfind('.')) + ".jpg";
  }
}

}  // namespace hearth::home
