// Films and episodes: their list, their tracks, captions and HLS.

#include "messages/base/language.hpp"
#include "messages/base/text.hpp"
#include "messages/home/views.hpp"
#include "nodes/home/media/hls_playlist.hpp"
#include "nodes/home/media/hls_variants.hpp"
#include "nodes/home/media/key_frames.hpp"
#include "nodes/home/media/playback_plan.hpp"
#include "nodes/home/media/track_choice.hpp"
#include "nodes/home/subsonic/entities.hpp"
#include "nodes/home/subsonic/list_reader.hpp"
#include "nodes/home/subsonic/methods.hpp"
#include "nodes/home/subsonic/rendition_token.hpp"
#include "nodes/home/subsonic/stream_choice.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <fmt/format.h>
#include <span>
#include <utility>
#include <vector>

namespace hearth::subsonic {

namespace {

constexpr std::array video_views{home::View::films, home::View::episodes, home::View::extras,
                                 home::View::clips};
constexpr std::size_t hls_variants_max = 16;
constexpr std::uint32_t hls_film_kbps_min = 100;
constexpr std::uint32_t hls_song_kbps_min = 8;

bool is_video_item(const home::Item& item) {
  return item.kind == home::ItemKind::video;
}

Task<Answer> get_videos(Call& call) {
  auto videos = call.list("video");
  for (const auto view : video_views) {
    co_await read_list(call, {home::view_id(view)}, [&](const home::Item& video) {
      videos.add(child_of(call.format(), video));
    });
  }
  co_return call.ok("videos", std::move(videos));
}

/// The id of a caption or a sound track is its index.
Task<Answer> get_video_info(Call& call) {
  const auto film = co_await call.show_named("id", is_video_item);
  auto captions = call.list("captions");
  for (const auto& track : film.details.subtitles) {
    captions.add(call.element()
                     .text("id", std::to_string(captions.size()))
                     .text("name", media::subtitle_name(track)));
  }
  auto sounds = call.list("audioTrack");
  for (const auto& track : film.details.sounds) {
    const auto* language = find_language(track.language);
    const std::string_view name = language != nullptr ? language->name : track.codec;
    sounds.add(call.element()
                   .text("id", std::to_string(sounds.size()))
                   .text("name", track.title.empty() ? name : track.title)
                   .optional_text("languageCode", track.language));
  }
  co_return call.ok("videoInfo",
                    call.element().text("id", to_text(film.id)).list(captions).list(sounds));
}

/// The protocol cannot name a track, so Airsonic's `captionId` does. Without it, the person's
/// languages choose one, or else the first is sent.
Task<Answer> get_captions(Call& call) {
  const auto wanted = call.parameters().numbers("captionId");
  const bool is_webvtt = ascii_lower(call.parameters().text("format")) == "vtt";
  const auto film = co_await call.show_named("id", is_video_item);
  const auto count = film.details.subtitles.size();
  const auto preferred = media::plan_playback(film, {}).subtitles.track.value_or(0);
  media::Fetch fetch;
  fetch.rendition.format = is_webvtt ? home::RenditionFormat::webvtt : home::RenditionFormat::srt;
  fetch.rendition.subtitle = !wanted.empty() ? wanted.front() : (preferred < count ? preferred : 0);
  if (fetch.rendition.subtitle >= count) {
    co_return call.refuse(FailureCode::not_found, "This film has no such subtitles.");
  }
  co_return serve_item(call, film, fetch, call.common_fields());
}

/// Reads a bit rate such as "1000" or "1000@480x360".
media::PlaybackChoices read_hls_choices(Parameters& parameters, std::string_view bitrate) {
  media::PlaybackChoices choices;
  const auto* end = bitrate.data() + bitrate.size();
  const auto* rest = std::from_chars(bitrate.data(), end, choices.bitrate_max_kbps).ptr;
  if (const auto* cross = std::find(rest, end, 'x'); cross != end && *rest == '@') {
    rest = std::from_chars(cross + 1, end, choices.height_max).ptr;
  }
  if (rest != end) {
    parameters.reject(FailureCode::generic, "A bitRate must be like 1000 or 1000@480x360.");
  }
  if (parameters.has("audioTrack")) {
    choices.sound = parameters.number("audioTrack", 0);
  }
  return choices;
}

/// What the URLs in a playlist repeat of its own, because a player adds nothing to them.
std::string repeated_query(Parameters& parameters) {
  std::string query;
  for (const auto* name : {"u", "p", "t", "s", "apiKey", "v", "c", "audioTrack"}) {
    if (parameters.has(name)) {
      query += fmt::format("&{}={}", name, percent_encoded(parameters.text(name)));
    }
  }
  return query;
}

/// Apps do not say what they play, so they get H.264 and AAC.
home::Rendition hls_rendition(const home::Item& item, media::PlaybackChoices choices) {
  auto& kbps = choices.bitrate_max_kbps;
  kbps =
      kbps == 0 ? 0 : std::max(kbps, is_video_item(item) ? hls_film_kbps_min : hls_song_kbps_min);
  if (!is_video_item(item)) {
    return {.format = home::RenditionFormat::hls_segment, .bitrate_max_kbps = kbps};
  }
  const media::DeviceAbilities player{
      .formats = {{home::ItemKind::video, {}, {"hls"}, {"h264"}, {"aac"}}},
      .video_bit_depth_max = 8,
      .film_target = home::RenditionFormat::hls_segment,
      .shows_hdr = false,
      .deinterlaces = false,
      .chooses_tracks = false};
  choices.handling_min = media::Handling::remux;
  return media::plan_playback(item, player, choices).rendition;
}

Task<std::string> list_hls_segments(Call& call, const home::Item& item,
                                    const media::PlaybackChoices& choices) {
  const auto url_of = [id = to_text(item.id), stamp = media::film_stamp(item),
                       query = repeated_query(call.parameters())](const home::Rendition& part) {
    // Some players insist on a known extension at the end of a segment's URL.
    return fmt::format("getTranscodeStream?mediaId={}&transcodeParams={}{}{}&suffix=.{}", id,
                       rendition_token(part), stamp.empty() ? "" : "&stamp=" + stamp, query,
                       part.format == home::RenditionFormat::hls_segment ? "ts" : "mp4");
  };
  auto rendition = hls_rendition(item, choices);
  if (is_video_item(item) && call.parameters().has("besideCopy")) {
    rendition.starts_at_key_frame = true;
  }
  const auto key_frames = co_await media::fetch_key_frames(call.library(), item);
  co_return media::hls_playlist(item, rendition, key_frames, url_of);
}

/// If one variant copies the picture, all must be cut at its key frames.
std::string subsonic_variants(Parameters& parameters, const home::Item& item,
                              std::span<const std::string_view> bitrates, bool has_versions) {
  std::vector<home::Rendition> variants;
  for (const auto bitrate : bitrates) {
    variants.push_back(hls_rendition(item, read_hls_choices(parameters, bitrate)));
  }
  const bool has_copy = std::ranges::any_of(variants, &home::Rendition::copies_video);
  std::string text = "#EXTM3U\n";
  for (std::size_t index = 0; index < variants.size(); ++index) {
    text += fmt::format("#EXT-X-STREAM-INF:{}\nhls.m3u8?id={}&bitRate={}{}{}{}\n",
                        media::variant_attributes(item, variants[index]), to_text(item.id),
                        percent_encoded(bitrates[index]), has_copy ? "&besideCopy=true" : "",
                        has_versions ? "&thisVersion=true" : "", repeated_query(parameters));
  }
  return text;
}

/// Several bit rates give a multivariant playlist.
Task<Answer> get_hls(Call& call) {
  auto bitrates = call.parameters().texts("bitRate");
  bitrates.resize(std::clamp<std::size_t>(bitrates.size(), 1, hls_variants_max));
  // A wrong value must be noted before the library is asked.
  for (const auto bitrate : bitrates) {
    read_hls_choices(call.parameters(), bitrate);
  }
  const auto card = co_await call.show_named("id", is_playable);
  auto& parameters = call.parameters();
  // All variants must be of one file, so the highest rate chooses it. Zero is no limit.
  const auto highest = std::ranges::max(bitrates, {}, [&parameters](std::string_view bitrate) {
    return read_hls_choices(parameters, bitrate).bitrate_max_kbps - 1U;
  });
  const auto choices = read_hls_choices(parameters, highest);
  const StreamOptions limits{.bitrate_max_kbps = choices.bitrate_max_kbps,
                             .height_max = choices.height_max};
  // An audioTrack is one of those that getVideoInfo has listed for this very file.
  const auto item =
      choices.sound || parameters.has("thisVersion") ? card : choose_version(card, limits);
  std::string playlist;
  if (bitrates.size() > 1) {
    playlist = subsonic_variants(parameters, item, bitrates, !card.versions.empty());
  } else {
    playlist = co_await list_hls_segments(call, item, choices);
  }
  auto response = media::hls_response(playlist);
  for (const auto common = call.common_fields(); const auto& field : common.all()) {
    response.fields.set(field.name, field.value);
  }
  call.exchange()->respond(std::move(response));
  co_return Answer{};
}

}  // namespace

void add_video_methods(Methods& methods) {
  methods["getVideos"] = get_videos;
  methods["getVideoInfo"] = get_video_info;
  methods["getCaptions"] = get_captions;
  methods["hls"] = get_hls;
  methods["hls.m3u8"] = get_hls;
}

}  // namespace hearth::subsonic
