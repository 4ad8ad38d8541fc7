#include "nodes/home/media/media_source.hpp"

#include "nodes/home/media/encoding.hpp"

#include <algorithm>
#include <utility>

namespace hearth::media {

home::StreamRequest request_of(const Fetch& fetch) {
  const auto format = fetch.rendition.format;
  const bool has_item_version = format == home::RenditionFormat::original || is_transcoded(format);
  return {.item = fetch.item,
          .part = fetch.part,
          .version = has_item_version ? fetch.version : ItemVersion{},
          .offset = fetch.offset,
          .end = fetch.end,
          .rendition = fetch.rendition,
          .within = fetch.within};
}

MediaSource::~MediaSource() = default;

void MediaSource::ask_as(const home::GrantId& /*grant*/, const NodeId& /*home*/,
                         const home::LibraryQuestion& /*question*/,
                         Reply<home::LibraryAnswer> reply) {
  homes([done = std::move(reply)](const Result<client::HomesView>& /*homes*/) {
    done(Error{ErrorCode::not_allowed, "this library cannot be used with a login"});
  });
}

void MediaSource::path(const NodeId& home, Reply<client::PathView> reply) {
  homes([home, done = std::move(reply)](const Result<client::HomesView>& view) {
    const auto is_it = [&home](const client::HomeView& each) { return each.home == home; };
    if (!view) {
      done(view.error());
    } else if (std::any_of(view.value().homes.begin(), view.value().homes.end(), is_it)) {
      done(client::PathView{});
    } else {
      done(Error{ErrorCode::home_unknown, "no such home here"});
    }
  });
}

std::optional<home::Item> MediaSource::recall(const NodeId& /*home*/, const ItemId& /*item*/,
                                              Millis /*age_max*/) {
  return std::nullopt;
}

}  // namespace hearth::media
