#include "nodes/home/api/hls_routes.hpp"

#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/library_arguments.hpp"
#include "nodes/home/api/rendition_query.hpp"
#include "nodes/home/media/hls_variants.hpp"
#include "nodes/home/media/key_frames.hpp"
#include "nodes/home/media/subtitle_timing.hpp"
#include "nodes/home/media/whole_fetch.hpp"

#include <fmt/format.h>
#include <functional>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

namespace hearth::gateway {

namespace {

std::string stamp_query(const home::Item& item) {
  const auto stamp = media::film_stamp(item);
  return stamp.empty() ? "" : "&stamp=" + stamp;
}

std::string segment_url(const std::string& stamp, const home::Rendition& segment) {
  std::string_view file = "segment.ts";
  if (segment.format != home::RenditionFormat::hls_segment) {
    file = segment.format == home::RenditionFormat::hls_header ? "header.mp4" : "segment.m4s";
  }
  return fmt::format("{}?{}{}", file, film_query(segment), stamp);
}

std::string playlist_url(const std::string& stamp, const home::Rendition& rendition) {
  return rendition.format == home::RenditionFormat::webvtt
             ? fmt::format("subtitle.m3u8?track={}", rendition.subtitle)
             : "index.m3u8?" + film_query(rendition) + stamp;
}

Result<std::string> master_playlist(const home::Item& item, const http::Query& query,
                                    const home::Rendition& best) {
  if (item.kind != home::ItemKind::video) {
    return Error{ErrorCode::not_convertible, "only a film has variants: ask for index.m3u8"};
  }
  media::SubtitleListing subtitles{query.find("subtitles") == "1"};
  if (const auto shown = number_in(query, "track", 0, home::subtitles_max - 1);
      shown && query.find("track")) {
    subtitles.shown = shown.value();
  }
  return media::hls_variants(item, best, subtitles,
                             std::bind_front(playlist_url, stamp_query(item)));
}

Task<http::Response> subtitle_segment(media::Library library, const HlsText& wanted) {
  const media::Fetch fetch{
      .home = library.home(), .item = wanted.item.id, .version = {}, .rendition = wanted.rendition};
  const auto text = co_await media::fetch_whole(library.source(), fetch);
  http::Response response;
  response.fields.add("content-type", std::string(media::webvtt_mime));
  response.fields.add("cache-control", "no-store");
  response.body = media::with_timestamp_map(text);
  co_return response;
}

/// The files of a media playlist, for a client that joins them and has no HLS player.
http::Response segment_list(const home::Item& film, const home::Rendition& cut,
                            const std::vector<std::uint64_t>& key_frames_ms) {
  constexpr std::uint64_t ticks_per_ms = 90;
  nlohmann::ordered_json list{{"timelineStartMs", media::hls_first_timestamp / ticks_per_ms}};
  const auto stamp = stamp_query(film);
  const auto listed =
      media::hls_playlist(film, cut, key_frames_ms, [&](const home::Rendition& file) {
        if (file.format == home::RenditionFormat::hls_header) {
          list["header"] = segment_url(stamp, file);
        } else {
          list["segments"].push_back(segment_url(stamp, file));
        }
        return std::string();
      });
  return listed ? ok(list) : http::problem_of(listed.error());
}

}  // namespace

bool is_hls_text(std::string_view file) {
  return file.ends_with(".m3u8") || file == "segment.vtt" || file == "index.json";
}

Task<http::Response> hls_text(media::Library library, const HlsText& wanted) {
  const auto& [item, file, query, rendition] = wanted;
  if (file == "master.m3u8") {
    co_return media::hls_response(master_playlist(item, query, rendition));
  }
  if (file == "subtitle.m3u8") {
    co_return media::hls_response(media::hls_subtitle_playlist(
        item.duration_ms, fmt::format("segment.vtt?track={}", rendition.subtitle)));
  }
  if (file == "segment.vtt") {
    co_return co_await subtitle_segment(library, wanted);
  }
  const auto times = co_await media::fetch_key_frames(library, item);
  if (file == "index.json") {
    co_return segment_list(item, rendition, times);
  }
  const auto url_of = std::bind_front(segment_url, stamp_query(item));
  co_return media::hls_response(media::hls_playlist(item, rendition, times, url_of));
}

}  // namespace hearth::gateway
