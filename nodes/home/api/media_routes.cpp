#include "nodes/home/api/media_routes.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/conditions.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/serve.hpp"
#include "nodes/home/api/api.hpp"
#include "nodes/home/api/digest_route.hpp"
#include "nodes/home/api/hls_routes.hpp"
#include "nodes/home/api/music_json.hpp"
#include "nodes/home/api/rendition_query.hpp"
#include "nodes/home/media/hls_playlist.hpp"
#include "nodes/home/media/key_frames.hpp"
#include "nodes/home/media/serve_archive.hpp"
#include "nodes/home/media/serve_media.hpp"
#include "storage/input/bounded_json.hpp"

#include <nlohmann/json.hpp>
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

Task<> serve_rendition(http::EventLoop& loop, media::Library library, ItemId id, std::string file,
                       http::ExchangePtr exchange) {
  const auto query = http::Query::parse(exchange->request().query);
  if (!query) {
    co_return Error{ErrorCode::value_invalid, "the query is not percent-encoded properly"};
  }
  // A playlist that is planned here depends on the caller's languages, so it needs the item anew.
  // Nothing in the item decides how a thumbnail is made, and the home checks access when it opens
  // it.
  home::Item item{};
  if (file.ends_with(".m3u8") && !query->find("copy")) {
    item = co_await library.show(id);
  } else if (file != "thumbnail.jpg") {
    item = co_await library.show_to_play(id);
  }
  const auto stamp = query->find("stamp").value_or("");
  if (!stamp.empty() && stamp != media::film_stamp(item)) {
    co_return media::film_replaced();
  }
  const auto rendition = co_await rendition_named(file, *query, item);
  if (is_hls_text(file)) {
    const HlsText wanted{item, file, *query, rendition};
    exchange->respond(co_await hls_text(library, wanted));
    co_return {};
  }
  media::Fetch fetch{library.home(), id, home::StreamPart::media, {}};
  fetch.rendition = rendition;
  // Subtitles begin where the stream with the same query does.
  const bool is_subtitle = file.starts_with("subtitle.");
  const auto stream = is_subtitle ? rendition_named("stream", *query, item) : rendition;
  if (stream && stream.value().format == home::RenditionFormat::mpegts) {
    fetch.rendition.start_ms = co_await media::find_true_start(library, item, stream.value());
  }
  media::serve_media(loop, library.source(), std::move(fetch), exchange,
                     {.item = std::move(item), .film_stamp = stamp});
  co_return {};
}

Task<> serve_zip(media::Library library, ItemId id, http::ExchangePtr exchange) {
  const auto item = co_await library.show(id);
  co_await media::serve_archive(library, item, exchange);
  co_return {};
}

Task<http::Response> lyrics_response(media::Library library, ItemId id,
                                     http::ExchangePtr exchange) {
  const auto lyrics = co_await media::fetch_lyrics(library, id);
  auto response = json_response(200, input::dump_json(lyrics_json(lyrics)));
  const auto etag = '"' + short_digest(response.body) + '"';
  response.fields.add("etag", etag);
  const auto condition = http::evaluate_conditions(exchange->request().fields, etag);
  if (condition == http::Condition::not_modified) {
    response.status = 304;
    response.body.clear();
  }
  co_return response;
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
    } else {
      serve_media_request(
          loop, context.library,
          {{}, *name, is_original ? std::nullopt : std::optional(rendition->second)}, exchange);
    }
  };
  const auto path = std::string(is_art ? "/art" : "/media") + "/{capability}/{home}/{file}";
  router.add({"GET", path}, handle);
  router.add({"GET", path + "/{rendition}"}, handle);
}

}  // namespace

std::optional<MediaRequest> media_request(const http::Request& request, std::string_view prefix) {
  const auto parts = split_at_any(request.path.substr(prefix.size()), "/");
  if ((request.method != "GET" && request.method != "HEAD") || parts.size() < 4 ||
      parts.size() > 5 || parts[0] != "media") {
    return std::nullopt;
  }
  const auto name = name_of({{"home", parts[2]}, {"file", parts[3]}}, home::StreamPart::media);
  const auto rendition = parts.size() == 5 ? std::optional(parts[4]) : std::nullopt;
  return name ? std::optional(MediaRequest{parts[1], *name, rendition}) : std::nullopt;
}

void serve_media_request(http::EventLoop& loop, media::MediaSource& library,
                         const MediaRequest& wanted, const http::ExchangePtr& exchange) {
  const auto& name = wanted.name;
  const media::Library at_home(library, name.home);
  if (!wanted.rendition) {
    media::serve_media(loop, library, {name.home, name.item, name.part, {}}, exchange);
  } else if (*wanted.rendition == "lyrics.json") {
    http::serve(exchange, lyrics_response(at_home, name.item, exchange));
  } else if (*wanted.rendition == "archive.zip") {
    http::serve(exchange, serve_zip(at_home, name.item, exchange));
  } else {
    http::serve(exchange, serve_rendition(loop, at_home, name.item, *wanted.rendition, exchange));
  }
}

void add_media_routes(http::Router& router, http::EventLoop& loop, const ApiContext& context) {
  add_route(router, loop, context, home::StreamPart::media);
  add_route(router, loop, context, home::StreamPart::art);
}

}  // namespace hearth::gateway
