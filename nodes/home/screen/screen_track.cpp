#include "nodes/home/screen/screen_track.hpp"

#include "messages/seal/digest.hpp"
#include "messages/seal/random.hpp"
#include "nodes/home/api/film_json.hpp"
#include "nodes/home/api/item_json.hpp"
#include "nodes/home/api/playback_route.hpp"
#include "nodes/home/media/film_plan.hpp"
#include "nodes/home/media/film_versions.hpp"
#include "nodes/home/renderer/playback_json.hpp"
#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace hearth::screen {

namespace {

using TrackJson = nlohmann::ordered_json;

constexpr unsigned photo_pixels = 1920;
constexpr unsigned cover_pixels = 720;

struct Wanted {
  const Browser& browser;
  const home::Item& item;
  media::PlaybackChoices choices;
  Millis from;
};

/// The page feeds HLS to Media Source Extensions by itself, and they take only fragmented MP4.
media::PlaybackPlan plan_for(const Browser& browser, const home::Item& item,
                             const media::PlaybackChoices& choices) {
  auto plan = media::plan_playback(item, browser.abilities, choices);
  if (plan.rendition.format == home::RenditionFormat::hls_segment) {
    plan.rendition.format = home::RenditionFormat::hls_fragment;
  }
  return plan;
}

/// Adds what plays a song or a film. Converted music begins at `from`, and the rest can seek.
dlna::Offer offer_of(const Wanted& wanted, const gateway::MediaUrls& urls, TrackJson& json) {
  auto [browser, item, choices, from] = wanted;
  dlna::Offer offer;
  const auto plan = plan_for(browser, item, choices);
  offer.url = gateway::planned_url(item, plan, {}, urls);
  offer.version = item.id;
  offer.sound = plan.sound.track;
  offer.subtitle = plan.subtitles.track;
  offer.is_transcoded =
      item.kind == home::ItemKind::audio && plan.method != media::PlaybackMethod::original;
  if (offer.is_transcoded) {
    offer.rendition.start_ms = static_cast<std::uint64_t>(from.count());
    offer.url += fmt::format("&startMs={}", from.count());
  }
  json[offer.is_transcoded ? "offsetMs" : "startMs"] = from.count();
  if (plan.subtitles.track && !plan.rendition.burnt_subtitle) {
    json["subtitlesUrl"] =
        fmt::format("{}/subtitle.vtt?track={}", urls.renditions_url(item), *plan.subtitles.track);
  }
  if (const auto warning = media::colour_warning(item, browser.abilities, plan); !warning.empty()) {
    json["warning"] = warning;
  }
  // Browsers claim more than they play.
  if (!offer.is_transcoded && plan.method != media::PlaybackMethod::transcode) {
    choices.handling_min = media::Handling::convert;
    json["spareUrl"] = gateway::planned_url(item, plan_for(browser, item, choices), {}, urls);
  }
  return offer;
}

}  // namespace

std::string draw_secret() {
  return to_text(seal::random_id<home::ScreenKey>());
}

home::ScreenKey key_of(std::string_view secret) {
  return seal::digest_as<home::ScreenKey>(Bytes(secret.begin(), secret.end()));
}

Track track_for(const Browser& browser, const NodeId& home, const home::Item& card,
                const renderer::TrackWishes& wishes, Millis from) {
  const auto item = media::choose_version(card, browser.abilities);
  const gateway::Capabilities unused{{}};
  const gateway::MediaUrls urls{unused, browser.origin + "/tv", home, {}, draw_secret()};
  const auto picture = [&](unsigned pixels) {
    return fmt::format("{}/thumbnail.jpg?size={}", urls.renditions_url(item), pixels);
  };
  Track track{key_of(urls.capability), item.id, {}};
  TrackJson json{{"kind", gateway::kind_names.at(static_cast<std::size_t>(item.kind))},
                 {"title", item.title},
                 {"artist", item.artist},
                 {"album", item.album},
                 {"durationMs", item.duration_ms}};
  if (item.kind == home::ItemKind::image) {
    track.offer.url = picture(photo_pixels);
  } else {
    track.offer = offer_of({browser, item, choices_for(item, wishes), from}, urls, json);
  }
  auto described = gateway::item_json(item, urls);
  for (const auto* name : {"lyricsUrl", "replayGain", "takenAt", "takenOffsetMinutes"}) {
    if (described.contains(name)) {
      json[name] = described[name];
    }
  }
  if (const auto caption = item.details.tag("caption"); !caption.empty()) {
    json["caption"] = caption;
  }
  if (item.kind == home::ItemKind::audio) {
    json["inAlbum"] = wishes.is_within_album;
    if (!item.art_extension.empty() || !item.context.picture.is_zero()) {
      json["coverUrl"] = picture(cover_pixels);
    }
  }
  gateway::add_chapters(json, item);
  if (item.kind == home::ItemKind::video) {
    json["episode"] = item.details.film.role == home::VideoRole::episode;
  }
  if (item.details.film.role == home::VideoRole::clip) {
    json["clip"] = true;
  }
  if (browser.is_household) {
    renderer::add_track_names(json, item, track.offer);
  }
  json["url"] = track.offer.url;
  track.offer.metadata = input::dump_json(json);
  return track;
}

}  // namespace hearth::screen
