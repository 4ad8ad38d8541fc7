#include "actors/library/entries/photo_shots.hpp"

#include "actors/library/entries/catalogue_store.hpp"
#include "actors/library/entries/film_files.hpp"
#include "actors/library/names/capture_dates.hpp"
#include "actors/library/names/edit_suffixes.hpp"
#include "actors/library/names/text_folding.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <tuple>

namespace hearth::home {

namespace {

/// The forms in which one photo may be stored, with the best to show first.
enum class ShotForm : std::uint8_t { edit, plain, heif, raw };

struct ShotName {
  std::string shot;  ///< The lower-case stem without edit suffixes, equal for all files of a photo.
  ShotForm form = ShotForm::plain;
};

bool is_camera_raw(std::string_view mime) {
  constexpr std::array<std::string_view, 15> makers{
      "adobe", "canon",   "epson",     "fuji",   "hasselblad", "kodak",   "leica", "minolta",
      "nikon", "olympus", "panasonic", "pentax", "phaseone",   "samsung", "sony"};
  constexpr std::string_view prefix = "image/x-";
  return mime.starts_with(prefix) && std::ranges::any_of(makers, [&](std::string_view maker) {
           return mime.substr(prefix.size()).starts_with(maker);
         });
}

bool is_all_digits(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

/// Removes a marker such as "-edited" from a lower-case stem, and returns whether there was one.
bool take_edit_mark(std::string& stem) {
  if (stem.starts_with("img_e") && is_all_digits(stem.substr(5, 4))) {  // An iPhone's edit.
    stem.erase(4, 1);
    return true;
  }
  const auto cut = stem.find_last_of("-~");
  const bool is_numbered = cut != std::string::npos && is_all_digits(stem.substr(cut + 1));
  if (is_numbered && stem[cut] == '~') {  // Android names an edit like "photo~2".
    stem.resize(cut);
    return true;
  }
  const auto unnumbered = std::string_view(stem).substr(0, is_numbered ? cut : stem.size());
  const auto original_bytes = without_edit_suffix(unnumbered).size();
  if (original_bytes == unnumbered.size()) {
    return false;
  }
  stem.resize(original_bytes);
  return true;
}

ShotName shot_name_of(const CatalogueStore& store, const StoredEntry& photo) {
  ShotName name{ascii_lower(name_stem(photo.name()))};
  const bool is_edit = take_edit_mark(name.shot);
  // A Pixel phone writes "PXL_1.RAW-01.MP.COVER.jpg" and "PXL_1.RAW-02.ORIGINAL.dng".
  if (name.shot.starts_with("pxl_")) {
    name.shot.resize(std::min(name.shot.size(), name.shot.find('.')));
  }
  // Apple Photos adds "_4" for the second file of a pair of RAW and JPEG.
  if (name.shot.ends_with("_4") && is_uuid_stem(name.shot.substr(0, name.shot.size() - 2))) {
    name.shot.resize(name.shot.size() - 2);
  }
  if (const auto& mime = store.text(photo.mime); is_camera_raw(mime)) {
    name.form = ShotForm::raw;
  } else if (is_edit) {
    name.form = ShotForm::edit;
  } else if (mime.starts_with("image/hei")) {
    name.form = ShotForm::heif;
  }
  return name;
}

/// Cameras reuse names, so two files with capture times are one photo only if those agree, give or
/// take a time zone offset.
bool is_same_moment(const StoredEntry& one, const StoredEntry& other) {
  constexpr std::int64_t slack_s = 2;
  if (!one.has_taken_at || !other.has_taken_at) {
    return true;
  }
  const auto apart_min = offset_between(one.taken_at_s, other.taken_at_s, slack_s);
  return apart_min == 0 || apart_min == other.utc_offset_min - one.utc_offset_min ||
         (apart_min && one.clock != other.clock);
}

/// Orders the files of one photo, and the first is shown: dated ones first, then by `ShotForm`,
/// then the newest. An undated file would be dated by its mtime, which copying resets.
auto showing_rank(const CatalogueStore& store, const StoredEntry& photo) {
  return std::tuple(!photo.has_taken_at, shot_name_of(store, photo).form, -photo.mtime_ns,
                    photo.name());
}

}  // namespace

ShotNames shot_names_of(const CatalogueStore& store, const std::vector<Slot>& files) {
  ShotNames names;
  bool are_all_plain = true;
  for (const auto slot : files) {
    if (store.at(slot).kind == ItemKind::image) {
      const auto name = shot_name_of(store, store.at(slot));
      names.emplace_back(std::hash<std::string>()(name.shot), slot);
      are_all_plain = are_all_plain && name.form == ShotForm::plain;
    }
  }
  if (are_all_plain) {
    return {};
  }
  std::ranges::sort(names);
  return names;
}

std::vector<Slot> others_of_shot(const CatalogueStore& store, const StoredEntry& photo,
                                 const ShotNames& names) {
  std::vector<Slot> found;
  if (names.empty()) {
    return found;
  }
  const auto own = shot_name_of(store, photo);
  const auto wanted = std::hash<std::string>()(own.shot);
  const std::span namesakes(std::ranges::lower_bound(names, std::pair(wanted, Slot{0})),
                            std::ranges::upper_bound(names, std::pair(wanted, no_slot)));
  // More files than this with one base name are a numbered series, not edits of one photo.
  if (namesakes.size() > shot_files_max) {
    return found;
  }
  for (const auto& [hash, slot] : namesakes) {
    const auto& other = store.at(slot);
    const auto name = shot_name_of(store, other);
    const bool are_both_plain = own.form == ShotForm::plain && name.form == ShotForm::plain;
    if (other.id != photo.id && name.shot == own.shot && !are_both_plain &&
        is_same_moment(photo, other)) {
      found.push_back(slot);
    }
  }
  std::ranges::sort(found, {}, [&store](Slot slot) { return showing_rank(store, store.at(slot)); });
  return found;
}

Slot shown_of_shot(const CatalogueStore& store, const StoredEntry& photo,
                   const std::vector<Slot>& others) {
  return !others.empty() &&
                 showing_rank(store, store.at(others.front())) < showing_rank(store, photo)
             ? others.front()
             : no_slot;
}

std::vector<Slot> PhotoShots::others(const StoredEntry& photo) {
  if (photo.kind != ItemKind::image) {
    return {};
  }
  const auto [known, is_new] = folders_.try_emplace(photo.parent);
  if (is_new) {
    known->second = shot_names_of(store_, store_.children(photo.parent));
  }
  return others_of_shot(store_, photo, known->second);
}

Slot PhotoShots::shown_for(const StoredEntry& photo) {
  return shown_of_shot(store_, photo, others(photo));
}

}  // namespace hearth::home
