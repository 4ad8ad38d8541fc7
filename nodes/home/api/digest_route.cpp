#include "nodes/home/api/digest_route.hpp"

#include "messages/base/result.hpp"
#include "messages/seal/digest.hpp"
#include "nodes/home/api/home_route.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

namespace hearth::gateway {

namespace {

constexpr std::size_t digested_items_max = 200;
/// A play changes one entry, and the client then fetches this many again.
constexpr std::size_t digest_run_length = 25;
/// Bounds the work of one request. Lists beyond it get no digests, and the client reads them.
constexpr std::size_t digested_entries_max = 50'000;

/// Gives the digest of an item, and one for each run of its entries. `digested` counts the items
/// and entries of the whole request.
Task<std::vector<std::string>> digests_of(const media::Library& library, const ItemId& id,
                                          const MediaUrls& urls, std::size_t& digested) {
  std::vector<std::string> digests;
  auto run = nlohmann::ordered_json::array();
  const auto end_run = [&] {
    if (!run.empty()) {
      digests.push_back(short_digest(ok(run).body));
      run.clear();
    }
  };
  const auto add = [&](const home::Item& entry) {
    ++digested;
    run.push_back(item_json(entry, urls));
    if (run.size() == digest_run_length) {
      end_run();
    }
  };
  const auto item = co_await library.show(id);
  add(item);
  end_run();
  if (item.kind == home::ItemKind::container) {
    media::Pages pages(library, {item.id, "", UINT32_MAX, {.with_missing = true}});
    while (co_await pages.next()) {
      if (digested >= digested_entries_max) {
        co_return std::vector<std::string>{};
      }
      std::ranges::for_each(pages.page.items, add);
    }
    end_run();
  }
  co_return digests;
}

Result<std::vector<ItemId>> items_to_digest(const http::Request& request) {
  HEARTH_TRY_VALUE(body, json_body(request, {JsonMember{"items", JsonMember::Type::texts, true}}));
  std::vector<ItemId> items;
  for (const auto& text : body.at("items")) {
    HEARTH_TRY_VALUE(item, item_of(text.get<std::string>()));
    items.push_back(item);
  }
  if (items.size() > digested_items_max) {
    return Error{ErrorCode::value_invalid, "items has more than 200 ids: send several requests"};
  }
  return items;
}

Task<http::Response> digest_items(const HomeRequest& asked) {
  const auto items = co_await items_to_digest(asked.request);
  auto urls = asked.urls;
  if (urls.capability.empty()) {
    urls.capability = "local";  // The local token's URLs change every hour.
  }
  std::vector<std::vector<std::string>> digests;
  std::size_t digested = 0;
  for (const auto& id : items) {
    auto read = co_await digests_of(asked.library, id, urls, digested).result();
    digests.push_back(read ? std::move(read.value()) : std::vector<std::string>{});
  }
  co_return ok({{"runLength", digest_run_length}, {"digests", digests}});
}

}  // namespace

std::string short_digest(std::string_view text) {
  constexpr std::size_t digits = 16;
  return to_text(seal::digest_as<ItemId>(Bytes(text.begin(), text.end()))).substr(0, digits);
}

http::RouteHandler digest_route(const ApiContext& context) {
  return home_route(context, digest_items, /*only_reads=*/true);
}

}  // namespace hearth::gateway
