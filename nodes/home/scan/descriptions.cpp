#include "nodes/home/scan/descriptions.hpp"

#include "actors/library/entries/artwork.hpp"
#include "actors/library/entries/item_trace.hpp"
#include "actors/library/names/capture_dates.hpp"
#include "actors/library/names/edit_suffixes.hpp"
#include "actors/library/names/film_names.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/name_pattern.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/names/video_roles.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace hearth::home {

namespace {

/// Takeout cuts a JSON file's name after so many characters, and then adds "(1)" and ".json".
constexpr std::size_t takeout_name_characters_max = 46;

/// Takes the "(1)" off the end of `stem`.
std::string take_copy_number(std::string& stem) {
  const auto open = stem.rfind('(');
  const bool is_numbered = open != std::string::npos && stem.ends_with(')') &&
                           stem.find_first_not_of("0123456789", open + 1) == stem.size() - 1;
  auto number = is_numbered ? stem.substr(open) : std::string();
  stem.resize(stem.size() - number.size());
  return number;
}

/// "a.jpg.supplemental-meta(1).json" becomes "a.jpg(1).json", as older exports name it.
std::string takeout_key(std::string_view lower_name) {
  std::string stem(stem_of(lower_name));
  const auto number = take_copy_number(stem);
  if (const auto dot = stem.rfind('.');
      dot != std::string::npos &&
      std::string_view(".supplemental-metadata").starts_with(stem.substr(dot))) {
    stem.resize(dot);
  }
  return stem + number + ".json";
}

std::string clipped_by_takeout(const std::string& name) {
  std::size_t characters = 0;
  const auto end = std::ranges::find_if(name, [&characters](char c) {
    characters += (static_cast<unsigned char>(c) & 0xC0U) == 0x80U ? 0 : 1;
    return characters > takeout_name_characters_max;
  });
  return {name.begin(), end};
}

std::optional<CaptureTime> capture_time_in(const ProbeAnswer* answer) {
  return answer != nullptr && answer->taken_at_s
             ? std::optional(CaptureTime{*answer->taken_at_s, answer->details.utc_offset_min,
                                         answer->details.clock})
             : std::nullopt;
}

/// The answers for the descriptions of one file, by their kind. Null: there is none.
struct ReadDescriptions {
  const ProbeAnswer* nfo = nullptr;
  const ProbeAnswer* xmp = nullptr;
  const ProbeAnswer* takeout = nullptr;
  std::optional<SeriesFolder> series;
};

ReadDescriptions sort_descriptions(const Descriptions& descriptions, std::string& keywords,
                                   bool takes_kept = false) {
  ReadDescriptions read;
  for (std::size_t i = 0; i < descriptions.paths.size(); ++i) {
    const auto& path = descriptions.paths[i];
    const auto extension = description_extension(path);
    if (path.starts_with('/') != takes_kept || extension == "idx" ||
        (descriptions.has_borrowed_json && extension == "json")) {
      continue;
    }
    const auto& answer = descriptions.answers.at(i + 1);
    if (is_series_nfo(path)) {  // Even one that holds only a URL marks its folder.
      read.series = {std::string(split_path(path).first),
                     answer.title,
                     answer.details.year,
                     answer.details.film.plot,
                     answer.details.genre,
                     answer.details.film.credits};
    } else if (answer.readable &&
               (extension != "nfo" || answer.details.film.role != VideoRole::none)) {
      (extension == "nfo" ? read.nfo : (extension == "xmp" ? read.xmp : read.takeout)) = &answer;
      keywords =
          clean_text(std::string(answer.keywords).append(" ").append(keywords), keywords_bytes_max);
    }
  }
  return read;
}

void identify(const Descriptions& descriptions, const ReadDescriptions& read, FileProbed& probed) {
  VideoEvidence evidence{probed.file.folder, probed.file.path, descriptions.is_alone,
                         descriptions.is_among_photos, read.takeout != nullptr};
  if (read.nfo != nullptr) {
    auto& nfo = evidence.nfo.emplace();
    nfo.title = read.nfo->title;
    nfo.details = read.nfo->details;
  }
  evidence.series_nfo = read.series;
  evidence.place_in_playlist = descriptions.place_in_playlist;
  auto& item = probed.item;
  probed.series = identify_video(evidence, item);
  for (auto* text :
       {&item.title, &item.details.film.series, &item.details.film.edition, &probed.series.title}) {
    *text = clean_text(*text, limits::title_bytes_max);
  }
  if (probed.series.title.empty()) {
    probed.series = {};
  }
}

/// Identifies a video, and then again with what was looked up for it, as far as it has no NFO file.
void identify_with_lookup(const Descriptions& descriptions, const ReadDescriptions& own,
                          FileProbed& probed) {
  const auto& [lookup, video, files, stamp] = *descriptions.looked_up;
  const auto as_probed = probed.item;
  identify(descriptions, own, probed);
  const auto role = probed.item.details.film.role;
  if (video.query.is_series ? role != VideoRole::episode
                            : role != VideoRole::film || own.nfo != nullptr) {
    lookup->forget({video.place.folder, {video.place.path}}, Instant::max());
    return;
  }
  lookup->want(video, files);
  auto& stored_stamp = probed.file.disk.sidecars;
  stored_stamp = stored_stamp == 0 ? 0 : stamp;
  const auto kept = sort_descriptions(descriptions, probed.keywords, true);
  if (own.nfo == nullptr && kept.nfo != nullptr) {
    // Search still finds the film by the title that its file has.
    probed.keywords = clean_text(probed.item.title + " " + probed.keywords, keywords_bytes_max);
    auto with_kept = own;
    with_kept.nfo = kept.nfo;
    const auto own_ids = std::exchange(probed.item, as_probed).details.film.keys.ids;
    identify(descriptions, with_kept, probed);
    probed.item.details.film.keys.ids = own_ids;
  }
  if (kept.series && !kept.series->title.empty()) {
    // An episode outside of a series' folder stands in for one, so whoever sees it sees its series.
    auto path = probed.series.title.empty() ? probed.file.path : probed.series.path;
    probed.series = *kept.series;
    probed.series.path = std::move(path);
  }
  probed.item.details.tags.insert(files.pictures.begin(), files.pictures.end());
}

/// A language in the name of a VobSub counts unless its IDX file has several tracks.
void add_vobsub_tracks(const Descriptions& descriptions, std::vector<Subtitle>& tracks) {
  for (const auto& [place, label] : descriptions.vobsubs) {
    const auto& listed = descriptions.answers.at(place + 1).details.picture_subtitles;
    for (const auto& each : listed) {
      auto& track = tracks.emplace_back(label);
      track.stream = each.stream;
      track.language = label.language.empty() || listed.size() > 1 ? each.language : label.language;
    }
  }
  tracks.resize(std::min(tracks.size(), picture_subtitles_max));
}

void date_by_evidence(const ReadDescriptions& read, bool is_from_camera, bool is_poster,
                      FileProbed& probed) {
  auto& item = probed.item;
  const auto [directory, file_name] = split_path(probed.file.path);
  const auto name = display_name(stem_of(file_name));
  const auto folder = display_name(split_path(directory).second);
  DateEvidence evidence{.is_from_camera = is_from_camera,
                        .xmp = capture_time_in(read.xmp),
                        .name = name,
                        .folder = folder,
                        .duration_ms = item.duration_ms};
  if (item.taken_at_s) {
    evidence.own = {*item.taken_at_s, item.details.utc_offset_min, item.details.clock};
  }
  if (read.takeout != nullptr) {
    evidence.takeout_s = read.takeout->taken_at_s;
  }
  // An image with a date counts as a photo, but a poster has only the date of its making.
  const auto likeness = item.kind == ItemKind::image ? artwork_name(file_name) : ArtworkName::none;
  if (is_poster || likeness != ArtworkName::none) {
    evidence.folder = {};
  }
  if ((is_poster || likeness > ArtworkName::ends_like_it) && !is_from_camera) {
    evidence.name = {};
    evidence.own.reset();
  }
  const auto best = best_capture_time(evidence);
  item.taken_at_s = best ? std::optional(best->at_s) : std::nullopt;
  item.details.utc_offset_min = best ? best->utc_offset_min : 0;
  item.details.clock = best ? best->clock : ClockKind::unknown;
}

}  // namespace

std::string_view description_extension(std::string_view name) {
  const auto dot = name.rfind('.');
  const auto extension = dot == std::string_view::npos ? "" : ascii_lower(name.substr(dot + 1));
  for (const std::string_view known : {"nfo", "xmp", "json", "idx"}) {
    if (extension == known) {
      return known;
    }
  }
  return {};
}

bool is_series_nfo(std::string_view path) {
  return ascii_lower(split_path(path).second) == "tvshow.nfo";
}

FolderDescriptions::FolderDescriptions(std::string folder, const FolderListing& listing,
                                       const std::string& nfo_above, FileState state)
    : folder_(std::move(folder)), state_(std::move(state)) {
  std::vector<std::string_view> videos;
  for (const auto& name : listing.files) {
    if (const auto extension = description_extension(name); !extension.empty()) {
      const auto lower = ascii_lower(name);
      names_.emplace(extension == "json" ? takeout_key(lower) : lower, name);
      has_json_ = has_json_ || extension == "json";
    } else if (is_film_name(name)) {
      videos.push_back(name);
    }
  }
  const auto own = path_named("tvshow.nfo");
  series_nfo_ = own.empty() ? nfo_above : own;
  if (videos.empty()) {
    return;
  }
  for (const auto name : videos) {
    if (const auto stem = display_name(stem_of(name));
        read_film_name(stem).is_understood() || read_episode_name(stem)) {
      film_keys_.insert(film_key(name));
    }
  }
  holds_one_film_ = series_nfo_.empty() && holds_one_film(split_path(folder_).second, videos);
  has_camera_photos_ = std::ranges::any_of(listing.files, [](const std::string& name) {
    return is_photo_name(name) && artwork_name(name) == ArtworkName::none &&
           is_camera_name(display_name(stem_of(name)));
  });
}

/// One that has strayed to the top of a media folder must not turn all its films into episodes.
std::string FolderDescriptions::series_nfo() const {
  return folder_.empty() || series_nfo_.find('/') != std::string::npos ? series_nfo_ : "";
}

void FolderDescriptions::set_disc_playlist(std::vector<std::string> clips) {
  playlist_ = std::move(clips);
  holds_one_film_ = holds_one_film_ || !playlist_.empty();
}

std::string FolderDescriptions::path_named(const std::string& lower_name) const {
  const auto found = names_.find(lower_name);
  return found == names_.end() ? std::string() : join_path(folder_, found->second);
}

/// An edited photo has the JSON file of its original.
std::string FolderDescriptions::takeout_path(const std::string& lower_name) const {
  const std::string whole_stem(stem_of(lower_name));
  const auto extension = lower_name.substr(whole_stem.size());
  auto path = path_named(clipped_by_takeout(lower_name) + ".json");
  auto stem = whole_stem;
  const auto number = take_copy_number(stem) + ".json";
  if (path.empty()) {
    stem.resize(without_edit_suffix(stem).size());
  }
  for (const auto& name : {stem + extension, stem}) {
    path = path.empty() ? path_named(clipped_by_takeout(name).append(number)) : path;
  }
  return path;
}

/// Takeout has more suffixes for edits than are known, cuts them off in long names, and saves the
/// edit of a HEIC file as JPEG.
std::string FolderDescriptions::borrowed_takeout_path(const std::string& lower_name) const {
  std::string stem(stem_of(lower_name));
  const auto own_extension = lower_name.substr(stem.size());
  const auto number = take_copy_number(stem);
  for (auto cut = stem.rfind('-'); cut != std::string::npos; cut = stem.rfind('-')) {
    stem.resize(cut);
    for (const auto* extension : {own_extension.c_str(), ".heic", ".jpg", ".jpeg", ".png"}) {
      if (auto path = takeout_path((stem + number).append(extension)); !path.empty()) {
        return path;
      }
    }
  }
  return {};
}

/// The parts and the versions of a film may share one file, which has only the name of the film.
std::string FolderDescriptions::nfo_path(std::string_view name, bool is_alone) const {
  static const NamePattern part(R"([ ._-]*(?:cd|dvd|dis[ck]|part|pt)[ ._-]?\d$)");
  const auto key = film_key(name);
  auto path = path_named(key + ".nfo");
  if (const auto found = path.empty() ? part.find(key) : std::nullopt) {
    path = path_named(std::string(found->before) + ".nfo");
  }
  if (const auto base = key.substr(0, key.rfind(" - "));
      path.empty() && base != key && is_name_of_version(key, base)) {
    path = path_named(base + ".nfo");
  }
  return path.empty() && is_alone ? path_named("movie.nfo") : path;
}

std::unique_ptr<Descriptions> FolderDescriptions::of(std::string_view name, const MediaType& type,
                                                     const FilmSidecars* sidecars) const {
  const bool is_video = type.prober == Prober::streams;
  const bool is_photo = type.prober == Prober::picture;
  const bool is_poster = is_photo && !film_keys_.empty() && film_keys_.contains(film_key(name));
  if (!is_video && !is_poster && (!is_photo || names_.empty())) {
    return nullptr;
  }
  auto found = std::make_unique<Descriptions>();
  found->is_alone = is_video && holds_one_film_ && !is_extra_name(display_name(stem_of(name)));
  found->is_among_photos = is_video && has_camera_photos_;
  found->is_poster = is_poster;
  std::uint64_t hash =
      (found->is_alone ? 1U : 0U) + (found->is_among_photos ? 2U : 0U) + (is_poster ? 4U : 0U);
  if (is_video && !playlist_.empty()) {
    const auto at = std::ranges::find(playlist_, film_key(name));
    found->place_in_playlist =
        at == playlist_.end() ? 0 : static_cast<std::uint32_t>(at - playlist_.begin()) + 1;
    hash += std::uint64_t{*found->place_in_playlist + 1} << 8U;
  }
  const auto add = [&](const std::string& path) {
    if (const auto state = path.empty() ? 0 : state_(path); state != 0) {
      found->paths.push_back(path);
      hash = stable_hash(path, hash ^ state);
    }
  };
  if (!names_.empty()) {
    const auto lower = ascii_lower(name);
    const auto xmp = path_named(lower + ".xmp");
    add(xmp.empty() ? path_named(film_key(name) + ".xmp") : xmp);
    auto takeout = takeout_path(lower);
    // The video of a Live Photo has no JSON file, and is deleted or locked with its still.
    for (const auto* extension : {".heic", ".jpg", ".jpeg"}) {
      if (is_video && takeout.empty()) {
        takeout = takeout_path(film_key(name) + extension);
      }
    }
    if (takeout.empty() && has_json_) {
      takeout = borrowed_takeout_path(lower);
      found->has_borrowed_json = !takeout.empty();
    }
    add(takeout);
    add(is_video ? nfo_path(name, found->is_alone) : std::string());
  }
  add(is_video ? series_nfo_ : std::string());
  for (std::size_t at = 0; sidecars != nullptr && at < sidecars->vobsubs.size(); ++at) {
    const auto place = found->paths.size();
    add(sidecars->subtitle_paths.at(2 * at));
    if (place < found->paths.size()) {
      found->vobsubs.emplace(place, sidecars->vobsubs[at]);
    }
  }
  found->stamp = static_cast<std::uint32_t>(stable_hash("", hash) >> 32U) | 1U;
  if (!is_video && !is_poster && found->paths.empty()) {
    found.reset();
  }
  return found;
}

void apply_descriptions(const Descriptions* descriptions, std::string_view own_title,
                        FileProbed& probed) {
  auto& item = probed.item;
  auto& facts = item.details.film;
  const bool is_from_camera = facts.role == VideoRole::clip;
  if (item.kind != ItemKind::video) {
    facts = {.motion = item.kind == ItemKind::image ? facts.motion : EmbeddedMotion{}};
  }
  if (item.kind != ItemKind::video && item.kind != ItemKind::image) {
    return;
  }
  const Descriptions none;
  const auto& known = descriptions != nullptr ? *descriptions : none;
  const auto read = sort_descriptions(known, probed.keywords);
  if (item.kind == ItemKind::video) {
    item.title = own_title;
    if (known.looked_up) {
      identify_with_lookup(known, read, probed);
    } else {
      identify(known, read, probed);
    }
  }
  if (facts.role == VideoRole::film || facts.role == VideoRole::episode) {
    add_vobsub_tracks(known, item.details.picture_subtitles);
  }
  if (item.kind == ItemKind::image || facts.role == VideoRole::clip) {
    date_by_evidence(read, is_from_camera, known.is_poster, probed);
    for (const auto* sidecar : {read.takeout, read.xmp}) {
      if (sidecar != nullptr && sidecar->details.tags.contains("caption")) {
        item.details.tags["caption"] = sidecar->details.tag("caption");
      }
    }
  } else {
    item.details.clock = ClockKind::unknown;  // A film's date says nothing about the family's zone.
  }
}

}  // namespace hearth::home
