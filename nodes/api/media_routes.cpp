#include "nodes/api/media_routes.hpp"

#include "nodes/http/problem.hpp"
#include "nodes/media/serve_media.hpp"

#include <optional>

namespace hearth::gateway {

namespace {

std::optional<MediaName> name_of(const http::PathValues& values, home::StreamPart part) {
  const auto home = NodeId::parse(values.at("home"));
  // The extension is there for players that look at it; the id alone counts.
  const auto& file = values.at("file");
  const auto item = ItemId::parse(std::string_view{file}.substr(0, file.find('.')));
  return home && item ? std::optional{MediaName{*home, *item, part}} : std::nullopt;
}

void add_route(http::Router& router, http::EventLoop& loop, const ApiContext& context,
               home::StreamPart part) {
  const std::string folder = part == home::StreamPart::art ? "/art" : "/media";
  router.add(
      {"GET", folder + "/{capability}/{home}/{file}"},
      [&loop, context, part](const http::ExchangePtr& exchange, const http::PathValues& values) {
        const auto name = name_of(values, part);
        if (!name || !context.capabilities.opens(values.at("capability"), *name, context.now())) {
          exchange->respond(
              http::problem(403, "capability_invalid", "This URL is over or was never given."));
          return;
        }
        media::serve_media(loop, context.library, {name->home, name->item, part, {}}, exchange);
      });
}

}  // namespace

void add_media_routes(http::Router& router, http::EventLoop& loop, const ApiContext& context) {
  add_route(router, loop, context, home::StreamPart::media);
  add_route(router, loop, context, home::StreamPart::art);
}

}  // namespace hearth::gateway
