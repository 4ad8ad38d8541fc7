#include "nodes/home/media/film_versions.hpp"

#include "actors/library/names/film_names.hpp"
#include "messages/base/language.hpp"
#include "nodes/home/media/encoding.hpp"
#include "nodes/home/media/film_plan.hpp"

#include <algorithm>
#include <tuple>

namespace hearth::media {

namespace {

constexpr std::int64_t full_hd_width = 1920;

/// The cut that the person has begun, or else that of the card.
const home::Item& version_begun(const home::Item& film) {
  const auto* begun = &film.versions.front();
  const auto recency = [&film](const home::Item& version) {  // A cleared history leaves no dates.
    const auto& marks = version.context.marks;
    return std::pair(marks.played_at_ms, marks.position_ms == film.context.marks.position_ms);
  };
  for (const auto& version : film.versions) {
    if (film.context.marks.position_ms != 0 && recency(version) > recency(*begun)) {
      begun = &version;
    }
  }
  return *begun;
}

bool is_same_cut(const home::Item& one, const home::Item& other) {
  const auto [shorter_ms, longer_ms] = std::minmax(one.duration_ms, other.duration_ms);
  return longer_ms - shorter_ms <= home::same_cut_slack_ms &&
         home::cut_of(one.details.film.edition) == home::cut_of(other.details.film.edition);
}

/// The highest is best.
auto rank_of_version(const home::Item& version, const DeviceAbilities& device,
                     const PlaybackChoices& choices, std::int64_t slow_pixels) {
  const auto plan = plan_playback(version, device, choices);
  const bool is_spoken = std::ranges::any_of(version.details.sounds, [&](const auto& sound) {
    return is_same_language(version.context.languages.sound, sound.language);
  });
  const bool is_right = colour_warning(version, device, plan).empty();
  const bool is_hdr = version.details.picture.transfer != home::Transfer::sdr;
  const auto kbps = static_cast<std::int64_t>(bitrate_kbps_of(version));
  // Films are cropped in height, so the width tells their class.
  const std::int64_t width = std::max(version.width, version.height);
  const std::int64_t pixels = std::int64_t{version.width} * version.height;
  if (plan.picture.handling != Handling::convert) {
    const std::int64_t ease = plan.method == PlaybackMethod::original ? 1 : 0;
    return std::tuple(is_right, is_spoken, true, std::int64_t{0}, true, width,
                      (is_hdr ? 2 : 0) + ease, kbps);
  }
  // A conversion takes the cheapest source that still gives its full size. Among those that
  // are too slow, it takes the smallest.
  const std::int64_t wanted = choices.height_max == 0 ? full_hd_width : choices.height_max * 16 / 9;
  return std::tuple(is_right, is_spoken, false, -std::max<std::int64_t>(pixels - slow_pixels, -1),
                    !is_hdr, std::min({width, wanted, full_hd_width}), -pixels, -kbps);
}

}  // namespace

home::Item version_named(const home::Item& film, const ItemId& version) {
  const auto found = std::ranges::find(film.versions, version, &home::Item::id);
  if (found == film.versions.end()) {
    return film;
  }
  auto named = *found;
  named.parent = film.parent;
  named.title = film.title;
  named.details.film = film.details.film;
  named.details.film.edition = found->details.film.edition;
  named.context = film.context;
  named.context.file_name = found->context.file_name;
  named.context.is_unavailable = found->context.is_unavailable;
  named.context.slow_percent = found->context.slow_percent;
  return named;
}

ItemId version_to_resume(const home::Item& film) {
  if (film.versions.empty() || !film.card.is_zero()) {
    return film.id;
  }
  const auto& begun = version_begun(film);
  return is_same_cut(begun, film.versions.front()) ? film.id : begun.id;
}

home::Item choose_version(const home::Item& film, const DeviceAbilities& device,
                          const PlaybackChoices& choices) {
  if (film.versions.empty() || !film.card.is_zero() || choices.sound || choices.subtitle) {
    return film;
  }
  std::int64_t slow_pixels = INT64_MAX;
  for (const auto& each : film.versions) {
    if (each.context.slow_percent != 0) {
      slow_pixels = std::min(slow_pixels, std::int64_t{each.width} * each.height);
    }
  }
  const auto& begun = version_begun(film);
  return version_named(
      film, std::ranges::max_element(film.versions, {}, [&](const auto& each) {
              return std::tuple(
                  !each.context.is_unavailable, is_same_cut(each, begun),
                  rank_of_version(version_named(film, each.id), device, choices, slow_pixels));
            })->id);
}

}  // namespace hearth::media
