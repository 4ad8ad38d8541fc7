#include "nodes/home/api/media_routes.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/conditions.hpp"
#include "nodes/common/http/problem.hpp"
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
    const auto stamp = query->find("stamp").value_or("");
    if (item && !stamp.empty() && stamp != media::film_stamp(item.value())) {
      exchange->respond(http::problem_of(media::film_replaced()));
    } else if (!rendition) {
      exchange->respond(http::problem_of(rendition.error()));
    } else if (is_hls_text(file)) {
      serve_hls_text(library, {name.home, item.value(), file, *query, rendition.value()}, exchange);
    } else {
      const auto send = [&loop, &library, name, exchange, item, rendition,
                         stamp](std::uint64_t start_ms) {
        media::Fetch fetch{name.home, name.item, home::StreamPart::media, {}};
        fetch.rendition = rendition.value();
        fetch.rendition.start_ms = start_ms;
        media::serve_media(loop, library, std::move(fetch), exchange,
                           {.item = item.value(), .film_stamp = stamp});
      };
      // Subtitles begin where the stream with the same query does.
      const bool is_subtitle = file.starts_with("subtitle.");
      const auto stream = is_subtitle ? rendition_named("stream", *query, item.value()) : rendition;
      stream&& stream.value().format == home::RenditionFormat::mpegts
          ? media::find_true_start(library, name.home, item.value(), stream.value(), send)
          : send(rendition.value().start_ms);
    }
  };
  // Nothing in the item decides how a thumbnail is made, and the home checks access when it opens
  // it.
  if (file == "thumbnail.jpg") {
    serve(home::Item{});
    return;
  }
  // A playlist that is planned here depends on the caller's languages, so it needs the item anew.
  file.ends_with(".m3u8") && !query->find("copy")
      ? library.show(name.home, name.item, serve)
      : library.show_to_play(name.home, name.item, serve);
}

void serve_zip(media::MediaSource& library, const MediaName& name,
               const http::ExchangePtr& exchange) {
  library.show(name.home, name.item, [&library, name, exchange](const Result<home::Item>& item) {
    item ? media::serve_archive(library, name.home, item.value(), exchange)
         : exchange->respond(http::problem_of(item.error()));
  });
}

void serve_lyrics(media::MediaSource& library, const MediaName& name,
                  const http::ExchangePtr& exchange) {
  const auto answer = [exchange](const Result<media::Lyrics>& found) {
    if (!found) {
      exchange->respond(http::problem_of(found.error()));
      return;
    }
    auto response = json_response(200, input::dump_json(lyrics_json(found.value())));
    const auto etag = '"' + short_digest(response.body) + '"';
    response.fields.add("etag", etag);
    const auto condition = http::evaluate_conditions(exchange->request().fields, etag);
    if (condition == http::Condition::not_modified) {
      response.status = 304;
      response.body.clear();
    }
    exchange->respond(std::move(response));
  };
  media::fetch_lyrics(library, name.home, name.item, answer);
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
  if (!wanted.rendition) {
    media::serve_media(loop, library, {name.home, name.item, name.part, {}}, exchange);
  } else if (*wanted.rendition == "lyrics.json") {
    serve_lyrics(library, name, exchange);
  } else if (*wanted.rendition == "archive.zip") {
    serve_zip(library, name, exchange);
  } else {
    serve_rendition(loop, library, name, *wanted.rendition, exchange);
  }
}

void add_media_routes(http::Router& router, http::EventLoop& loop, const ApiContext& context) {
  add_route(router, loop, context, home::StreamPart::media);
  add_route(router, loop, context, home::StreamPart::art);
}

}  // namespace hearth::gateway
