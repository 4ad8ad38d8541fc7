#include "nodes/home/scan/used_sidecars.hpp"

#include "actors/library/entries/scan_scope.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/cue_files.hpp"
#include "nodes/home/scan/decode/ascii.hpp"
#include "nodes/home/scan/descriptions.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace hearth::home {

namespace {

struct UnplayableFilm {
  std::string_view extensions;
  std::string_view reason;
  std::string_view remedy;
};

/// Source: the video extensions of Jellyfin's `NamingOptions`.
constexpr auto unplayable_films = std::to_array<UnplayableFilm>({
    {"iso img nrg", "disc_image",
     "Hearth does not open disc images: copy the folder VIDEO_TS or BDMV out of it, or rip it to "
     "MKV"},
    {"strm asx", "stream_url",
     "Hearth does not fetch the address in this file: put the film itself into the folder"},
    {"nuv pva rec ty viv fli flc bivx", "film_format",
     "Hearth does not read this format of films: convert it to MKV or MP4"},
});

const UnplayableFilm* unplayable_film_named(std::string_view name) {
  const auto extension = ascii_lower(name.substr(std::min(name.size(), stem_of(name).size() + 1)));
  const auto* found = std::ranges::find_if(unplayable_films, [&](const UnplayableFilm& film) {
    return is_one_of(extension, film.extensions);
  });
  return found == unplayable_films.end() ? nullptr : found;
}

}  // namespace

std::vector<std::string> take_other_files(FolderListing& listing) {
  std::vector<std::string> others;
  for (auto& name : std::exchange(listing.files, {})) {
    const auto* type = media_type_of(name);
    const bool is_item = type != nullptr && type->prober != Prober::subtitle;
    (is_item ? listing.files : others).push_back(std::move(name));
  }
  return others;
}

void UsedSidecars::note(const FoundFile& file) {
  has_songs_ = has_songs_ || file.type->prober == Prober::tags;
  if (file.sidecars) {
    paths_.insert(file.sidecars->subtitle_paths.begin(), file.sidecars->subtitle_paths.end());
  }
  if (file.descriptions) {
    paths_.insert(file.descriptions->paths.begin(), file.descriptions->paths.end());
  }
}

void UsedSidecars::count_unused(const std::string& folder, const std::vector<std::string>& names,
                                PassedOver& passed, ScanLedger& ledger) {
  // A sheet is read only when a song changes, and the episodes of a series come after its folder.
  // So these two are judged by their place.
  const bool has_songs = std::exchange(has_songs_, false);
  for (const auto& name : names) {
    const bool is_used = paths_.erase(join_path(folder, name)) != 0 ||
                         (has_songs && is_cue_name(name)) || is_series_nfo(name);
    if (const auto* film = unplayable_film_named(name)) {
      ledger.problems[join_path(folder, name)] = film->reason;
      ledger.details[join_path(folder, name)] = film->remedy;
    } else if (!is_used) {
      ++(media_type_of(name) == nullptr ? passed.not_media : passed.subtitle);
    }
  }
}

}  // namespace hearth::home
