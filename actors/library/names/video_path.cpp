#include "actors/library/names/video_path.hpp"

#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/name_pattern.hpp"
#include "actors/library/names/text_folding.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

Shelf shelf_named(std::string_view folder) {
  static const NamePattern names(
      R"(^(?:(movies?|films?|filme|filmes|filmer|pel[ií]culas|kino|cinema|)"
      R"(documentaries|фильмы)|)"
      R"((tv|(?:tv[ _-]?)?(?:shows|s[eé]ries|serien)|television|anime|сериалы)|)"
      R"((pictures|photos?|fotos?|bilder|dcim|camera(?: roll| uploads)?|avchd|google [fp]h?otos|)"
      R"((?:home|family)[ _-]?(?:videos?|movies|films)|whatsapp video|фото)|)"
      R"((videos?|media|downloads?|complete|library|public|share|data)|)"
      R"((extras?|featurettes?|trailers?|samples?|behind the scenes|deleted scenes|backdrops|)"
      R"(bonus(?: dis[ck]| features| material)?|special features)|)"
      R"((interviews|scenes|shorts|clips|others?)|)"
      R"((video_ts|bdmv|stream|(?:cd|dvd|dis[ck]|part)[ _.-]?\d\d?))$)");
  const auto found = names.find(folder);
  for (std::size_t group = 1; found && group < found->groups.size(); ++group) {
    if (!found->groups[group].empty()) {
      return static_cast<Shelf>(group);
    }
  }
  return Shelf::none;
}

VideoPath::VideoPath(const VideoEvidence& evidence)
    : name(display_name(name_stem(split_path(evidence.path).second))), film(read_film_name(name)) {
  auto path = evidence.path;
  do {
    path = split_path(path).first;
    auto shown = display_name(split_path(path.empty() ? evidence.folder : path).second);
    const auto named = shelf_named(shown);
    folders_.push_back({std::move(shown), path, named});
  } while (!path.empty());
  while (folder(discs).shelf == Shelf::disc) {
    ++discs;
  }
  find_series(evidence);
}

Shelf VideoPath::shelf() const {
  const auto found = std::ranges::find_if(folders_, [](const auto& each) {
    return each.shelf != Shelf::none && each.shelf <= Shelf::family;
  });
  return found == folders_.end() ? Shelf::none : found->shelf;
}

void VideoPath::find_series(const VideoEvidence& evidence) {
  if (evidence.series_nfo) {
    const auto found = std::ranges::find(folders_, evidence.series_nfo->path, &NamedFolder::path);
    series = static_cast<std::size_t>(found - folders_.begin());
    is_episode = true;
    return;
  }
  auto outer = Shelf::none;
  for (auto above = folders_.size(); above-- > 0 && !series;) {
    const auto own = folders_[above].shelf;
    if (own == Shelf::none || own > Shelf::mixed) {
      series = outer == Shelf::series ? std::optional(above) : std::nullopt;
    } else if (own != Shelf::mixed && (own != Shelf::series || outer != Shelf::films)) {
      // A folder like "TV" or "Films" classifies those below it, but "Films/Anime" holds films.
      outer = own;
    }
  }
  is_episode = outer == Shelf::series && shelf() != Shelf::family;
}

}  // namespace hearth::home
