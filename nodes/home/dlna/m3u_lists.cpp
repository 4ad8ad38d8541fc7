#include "nodes/home/dlna/m3u_lists.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/home/dlna/didl_writer.hpp"
#include "nodes/home/dlna/wire_text.hpp"

#include <algorithm>
#include <cstddef>
#include <fmt/format.h>
#include <string_view>

namespace hearth::dlna {

namespace {

constexpr std::size_t m3u_lists_max = 10'000;
constexpr std::uint32_t recovery_candidates_max = 100'000;

SearchCriteria either_class(std::string_view first, std::string_view second) {
  return SearchCriteria::parse(
             fmt::format(R"(upnp:class derivedfrom "{}" or upnp:class derivedfrom "{}")", first,
                         second))
      .value();
}

http::Response unknown_list() {
  return http::problem(404, "not_found", "This list is unknown. `hearth m3u` makes a new URL.");
}

}  // namespace

Result<std::string> M3uLists::add(const NodeId& home, const ItemId& container) {
  const auto code = signer_.short_code(home, container);
  if (containers_.size() >= m3u_lists_max && !containers_.contains(code)) {
    return Error{ErrorCode::limit_reached,
                 fmt::format("there are {} M3U URLs already; a restart frees them", m3u_lists_max)};
  }
  containers_[code] = {home, container};
  library_.homes().remember(home);
  return fmt::format("/{}.m3u", code);
}

void M3uLists::handle(const DeviceRequest& request) {
  const auto name = ascii_lower(request.exchange->request().path.substr(1));
  const Wish wish{request, name.substr(0, name.find_first_of("-.")),
                  name.ends_with("-mp3.m3u") ? Form::fallback : Form::main};
  if (const auto found = containers_.find(wish.code); found != containers_.end()) {
    serve(wish, found->second.first, found->second.second);
  } else if (recovers_codes_) {
    library_.homes().get([this, wish](const Result<Homes>& homes) {
      homes ? recover(wish, homes.value(), 0)
            : wish.request.exchange->respond(http::problem_of(homes.error()));
    });
  } else {
    request.exchange->respond(unknown_list());
  }
}

void M3uLists::recover(const Wish& wish, const Homes& homes, std::uint32_t start) {
  TreeQuery query{searchable_homes(homes),
                  either_class("object.container.album", "object.container.playlistContainer"),
                  {},
                  {start, answer_objects_max}};
  const auto on_listing = [this, wish, homes,
                           next = start + answer_objects_max](const Result<Listing>& listing) {
    if (!listing) {
      wish.request.exchange->respond(http::problem_of(listing.error()));
      return;
    }
    for (const auto& [parent, run] : listing.value().runs) {
      const auto items = run.items();
      const auto found = std::find_if(items.begin(), items.end(),
                                      [this, &wish, home = parent.home](const auto& item) {
                                        return signer_.short_code(home, item.id) == wish.code;
                                      });
      if (found != items.end() && add(parent.home, found->id)) {
        serve(wish, parent.home, found->id);
        return;
      }
    }
    if (next < std::min(listing.value().total, recovery_candidates_max)) {
      recover(wish, homes, next);
    } else {
      wish.request.exchange->respond(unknown_list());
    }
  };
  search_tree(library_.source(), library_.cache(), std::move(query), on_listing);
}

void M3uLists::serve(const Wish& wish, const NodeId& home, const ItemId& container) {
  TreeQuery query{{ObjectId{home, false, "playlists", {container}}},
                  either_class("object.item.audioItem", "object.item.videoItem"),
                  {},
                  {0, home::playlist_items_max}};
  search_tree(library_.source(), library_.cache(), std::move(query),
              [this, wish](const Result<Listing>& listing) {
                wish.request.exchange->respond(listing ? render(wish, listing.value())
                                                       : http::problem_of(listing.error()));
              });
}

http::Response M3uLists::render(const Wish& wish, const Listing& listing) const {
  const auto& profile = wish.request.profile;
  const DidlWriter writer(signer_, profile, wish.request.base_url);
  http::Response response;
  response.fields.add("Content-Type", "audio/x-mpegurl");
  response.fields.add("Cache-Control", "no-store");
  response.body = "#EXTM3U\n";
  for (const auto& [parent, run] : listing.runs) {
    for (const auto& item : run.items()) {
      response.body +=
          fmt::format("#EXTINF:{},{}{}{}\n{}\n", (item.duration_ms + 500) / 1000,
                      one_line(item.artist), item.artist.empty() ? "" : " - ", one_line(item.title),
                      writer.url(parent.home, item.id, resource_of(item, profile, {wish.form})));
    }
  }
  return response;
}

}  // namespace hearth::dlna
