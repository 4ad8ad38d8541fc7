#include "nodes/home/api/media_routes.hpp"

#include "nodes/common/http/problem.hpp"
#include "nodes/home/api/rendition_query.hpp"
#include "nodes/home/media/hls_playlist.hpp"
#include "nodes/home/media/serve_media.hpp"

#include <fmt/format.h>
#include <optional>
#include <utility>

namespace hearth::gateway {

namespace {

std::optional<MediaName> name_of(const http::PathValues& values, home::StreamPart part) {
  const auto home = NodeId::parse(values.at("home"));
  // The extension is there for players that look at it; the id alone counts.
  const auto& file = values.at("file");
  const auto item = ItemId::parse(std::string_view{file}.substr(0, file.find('.')));
  return home && item ? std::optional{MediaName{*home, *item, part}} : std::nullopt;
}

http::Response hls_response(const home::Item& item, const home::Rendition& rendition) {
  const auto limit = [](const char* name, std::uint32_t value) {
    return value == 0 ? std::string() : fmt::format("&{}={}", name, value);
  };
  const auto bounds = limit("maxBitrateKbps", rendition.bitrate_max_kbps) +
                      limit("maxHeight", rendition.height_max);
  auto playlist = media::hls_playlist(item.duration_ms, [&](auto start_ms, auto length_ms) {
    return fmt::format("segment.ts?startMs={}&lengthMs={}{}", start_ms, length_ms, bounds);
  });
  if (!playlist) {
    return http::problem_of(playlist.error());
  }
  http::Response response;
  response.fields.add("content-type", std::string(media::hls_playlist_mime));
  response.fields.add("cache-control", "no-store");
  response.body = std::move(playlist.value());
  return response;
}

void serve_rendition(http::EventLoop& loop, media::MediaSource& library, const MediaName& name,
                     const std::string& file, const http::ExchangePtr& exchange) {
  const auto query = http::Query::parse(exchange->request().query);
  if (!query) {
    exchange->respond(
        http::problem_of({ErrorCode::value_invalid, "the query is not percent-encoded properly"}));
    return;
  }
  const auto serve = [&loop, &library, name, file, query,
                      exchange](const Result<home::Item>& item) {
    const auto rendition = item ? rendition_named(file, *query, item.value()) : item.error();
    if (!rendition) {
      exchange->respond(http::problem_of(rendition.error()));
    } else if (file == "index.m3u8") {
      exchange->respond(hls_response(item.value(), rendition.value()));
    } else {
      media::Fetch fetch{name.home, name.item, home::StreamPart::media, {}};
      fetch.rendition = rendition.value();
      media::serve_media(loop, library, std::move(fetch), exchange, {.item = item.value()});
    }
  };
  file == "index.m3u8" ? library.show(name.home, name.item, serve)
                       : library.show_to_play(name.home, name.item, serve);
}

bool opens(const ApiContext& context, const std::string& capability, const MediaName& name) {
  return context.capability.empty() ? context.capabilities.opens(capability, name, context.now())
                                    : capability == context.capability;
}

/// The capability of a cover also opens the item's thumbnail, and no other rendition.
void add_route(http::Router& router, http::EventLoop& loop, const ApiContext& context,
               home::StreamPart part) {
  const bool is_art = part == home::StreamPart::art;
  const auto handle = [&loop, context, part, is_art](const http::ExchangePtr& exchange,
                                                     const http::PathValues& values) {
    const auto name = name_of(values, part);
    const auto rendition = values.find("rendition");
    const bool is_original = rendition == values.end();
    if (!name || !opens(context, values.at("capability"), *name) ||
        (is_art && !is_original && rendition->second != "thumbnail.jpg")) {
      exchange->respond(
          http::problem(403, "capability_invalid", "This URL is over or was never given."));
    } else if (is_original) {
      media::serve_media(loop, context.library, {name->home, name->item, part, {}}, exchange);
    } else {
      serve_rendition(loop, context.library, *name, rendition->second, exchange);
    }
  };
  const auto path = std::string(is_art ? "/art" : "/media") + "/{capability}/{home}/{file}";
  router.add({"GET", path}, handle);
  router.add({"GET", path + "/{rendition}"}, handle);
}

}  // namespace

void add_media_routes(http::Router& router, http::EventLoop& loop, const ApiContext& context) {
  add_route(router, loop, context, home::StreamPart::media);
  add_route(router, loop, context, home::StreamPart::art);
}

}  // namespace hearth::gateway
