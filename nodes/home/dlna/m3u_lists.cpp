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

Task<http::Response> M3uLists::handle(DeviceRequest request) {
  const auto name = ascii_lower(request.exchange->request().path.substr(1));
  const auto code = name.substr(0, name.find_first_of("-."));
  if (recovers_codes_ && !containers_.contains(code)) {
    co_await recover(code);
  }
  if (!containers_.contains(code)) {
    co_return http::problem(404, "not_found",
                            "This list is unknown. `hearth m3u` makes a new URL.");
  }
  const auto& place = containers_.at(code);
  TreeQuery query{{ObjectId{place.first, false, "playlists", {place.second}}},
                  either_class("object.item.audioItem", "object.item.videoItem"),
                  {},
                  {0, home::playlist_items_max}};
  const auto listing = co_await search_tree(library_, std::move(query));
  co_return render(request, name.ends_with("-mp3.m3u") ? Form::fallback : Form::main, listing);
}

Task<> M3uLists::recover(const std::string& code) {
  const auto homes = co_await library_.homes().get();
  TreeQuery query{searchable_homes(homes),
                  either_class("object.container.album", "object.container.playlistContainer"),
                  {},
                  {0, answer_objects_max}};
  for (;;) {
    const auto listing = co_await search_tree(library_, query);
    for (const auto& [parent, run] : listing.runs) {
      const auto is_added = [&](const home::Item& item) {
        return signer_.short_code(parent.home, item.id) == code && add(parent.home, item.id);
      };
      if (std::ranges::any_of(run.items(), is_added)) {
        co_return {};
      }
    }
    query.span.start += answer_objects_max;
    if (query.span.start >= std::min(listing.total, recovery_candidates_max)) {
      co_return {};
    }
  }
}

http::Response M3uLists::render(const DeviceRequest& request, Form form,
                                const Listing& listing) const {
  const auto& profile = request.profile;
  const DidlWriter writer(signer_, profile, request.base_url);
  http::Response response;
  response.fields.add("Content-Type", "audio/x-mpegurl");
  response.fields.add("Cache-Control", "no-store");
  response.body = "#EXTM3U\n";
  for (const auto& [parent, run] : listing.runs) {
    for (const auto& item : run.items()) {
      response.body +=
          fmt::format("#EXTINF:{},{}{}{}\n{}\n", (item.duration_ms + 500) / 1000,
                      one_line(item.artist), item.artist.empty() ? "" : " - ", one_line(item.title),
                      writer.url(parent.home, item.id, resource_of(item, profile, {form})));
    }
  }
  return response;
}

}  // namespace hearth::dlna
