#include "actors/library/works/film_work.hpp"

#include "actors/library/names/film_names.hpp"
#include "actors/library/names/legacy_text.hpp"
#include "actors/library/names/stable_hash.hpp"
#include "actors/library/names/text_folding.hpp"
#include "actors/library/names/video_roles.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

// The allowed difference in duration, in percent of the longer video, for a better copy (PAL is 4 %
// faster), a version (broadcasts lose their credits) and another cut (some are twice as long).
constexpr std::uint64_t upgrade_gap_percent = 10;
constexpr std::uint64_t version_gap_percent = 16;
constexpr std::uint64_t cut_gap_percent = 66;
/// Two lengths may always differ by this much, because a studio's logo can take this long.
constexpr std::uint64_t logo_ms = 10'000;

bool differ_if_known(std::uint64_t one, std::uint64_t other) {
  return one != other && one != 0 && other != 0;
}

bool differ_in_length(const Work& one, const Work& other, std::uint64_t gap_percent) {
  const auto [shorter, longer] = std::minmax(one.length_ms, other.length_ms);
  return shorter != 0 && longer - shorter > std::max(longer / 100 * gap_percent, logo_ms);
}

/// Whether both have a label (an episode title, or the words after a film's year) and these differ.
/// Only equal episode ranges are compared, because a double episode has a title of its own.
bool differ_in_label(const Work& one, const Work& other) {
  return one.first == other.first && one.last == other.last &&
         differ_if_known(one.label, other.label);
}

}  // namespace

Work work_of(const CatalogueStore& store, const LibraryScope& scope, const StoredEntry& entry) {
  const auto& facts = film_facts(entry);
  const auto& keys = facts.keys;
  const auto hash_of = [top = stable_hash(store.text(entry.folder))](std::string_view path) {
    return stable_hash(path, top);
  };
  Work work{.name = keys.film,
            .ids = keys.ids,
            .label = keys.label,
            .cut = keys.cut,
            .part = facts.part,
            .length_ms = facts.part == 0 ? entry.duration_ms : 0};
  auto folder = filing_folder(store, entry);
  for (auto depth = keys.own_folder_depth; depth != 0; --depth) {
    work.own_folder = hash_of(std::exchange(folder, split_path(folder).first));
  }
  work.place = hash_of(folder);
  if (facts.role == VideoRole::episode && keys.film != 0) {
    auto series = series_of(store, scope, entry);
    // Without its hidden series folder the title would be just "Season 1", so ignore the scope.
    if (series.folder == nullptr && !scope.is_all() && read_season_name(series.title)) {
      series = series_of(store, LibraryScope::all(), entry);
    }
    work.season = stable_hash(keys.film, facts.season) | 1U;
    work.name = title_hash(series.title, stable_hash(work.season, series.year));
    work.first = facts.episode;
    work.last = std::max(facts.episode, facts.last_episode);
    work.length_ms /= std::uint64_t{work.last} - work.first + 1;
    work.own_folder = entry.lists->film->series.title == TextId::empty ? 0 : work.place;
  }
  return work;
}

std::array<std::uint64_t, 4> lookup_keys(const Work& work) {
  const auto key = [&work](std::string_view database, std::uint32_t id) {
    return id == 0 || work.name == 0 ? 0 : stable_hash(stable_hash(database, work.season), id);
  };
  return {work.name, key("tvdb", work.ids.tvdb), key("tmdb", work.ids.tmdb),
          key("imdb", work.ids.imdb)};
}

bool have_same_length(const Work& one, const Work& other) {
  constexpr std::uint64_t rounding_ms = 1000;
  const auto [shorter, longer] = std::minmax(one.length_ms, other.length_ms);
  return shorter != 0 && longer - shorter <= std::max(longer / 50, rounding_ms);
}

WorkVerdict weigh(const Work& one, const Work& other) {
  bool have_same_id = false;
  for (const auto id : {&WorkIds::tvdb, &WorkIds::tmdb, &WorkIds::imdb}) {
    if (differ_if_known(one.ids.*id, other.ids.*id)) {
      return WorkVerdict::different;
    }
    have_same_id = have_same_id || (one.ids.*id != 0 && other.ids.*id != 0);
  }
  if (one.name == 0 || other.name == 0 || (one.name != other.name && !have_same_id) ||
      one.season != other.season || one.last < other.first || other.last < one.first) {
    return WorkVerdict::unrelated;
  }
  const bool lengths_differ =
      differ_in_length(one, other, one.cut == other.cut ? version_gap_percent : cut_gap_percent);
  // Whether there is strong evidence of identity: a shared database id, or one folder named after
  // the film. Films then differ only if both length and descriptive words do. For episodes such
  // evidence identifies only the series, so it counts only if they have an episode number.
  const bool is_vouched_for =
      (have_same_id || (one.own_folder != 0 && one.own_folder == other.own_folder)) &&
      (one.season == 0 || one.last != 0);
  bool differ = lengths_differ || differ_in_label(one, other);
  if (is_vouched_for && one.season == 0) {
    // A folder such as "Rally (2023)" may also hold several events, which are roughly equally long.
    const bool may_be_events = !have_same_id && one.cut == other.cut && one.length_ms != 0 &&
                               other.length_ms != 0 && differ_in_label(one, other);
    differ =
        may_be_events ? !have_same_length(one, other) : lengths_differ && one.label != other.label;
  } else if (is_vouched_for) {
    // Equally numbered episodes of one series differ only if both have titles and these differ.
    differ = differ && differ_if_known(one.label, other.label);
  }
  return differ ? WorkVerdict::different : WorkVerdict::same;
}

bool is_upgrade(const Work& former, const Work& heir) {
  const bool labels_agree =
      former.season == 0 ? former.label == heir.label : !differ_in_label(former, heir);
  return weigh(former, heir) == WorkVerdict::same && former.place == heir.place && labels_agree &&
         former.cut == heir.cut && former.first <= heir.first && heir.last <= former.last &&
         !differ_in_length(former, heir, upgrade_gap_percent);
}

CatalogueEntry with_complete_keys(CatalogueEntry video) {
  auto& item = video.item;
  const auto role = item.details.film.role;
  if (item.kind != ItemKind::video || item.details.film.keys.is_complete ||
      role > VideoRole::episode) {
    return video;
  }
  // Repeats the scan's identification without disk access: the stored item stands in for an NFO.
  const auto folder = display_name(split_path(split_path(video.path).first).second);
  VideoEvidence evidence{video.folder, video.path,
                         item.title.starts_with(read_film_name(folder).title)};
  if (role == VideoRole::film) {
    evidence.nfo = item;
    evidence.nfo->details.film = {.role = role};
  }
  if (!video.series.title.empty()) {
    evidence.series_nfo = video.series;
  }
  video.series = identify_video(evidence, item);
  return video;
}

}  // namespace hearth::home
