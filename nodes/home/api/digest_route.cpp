#include "nodes/home/api/digest_route.hpp"

#include "messages/base/result.hpp"
#include "messages/seal/digest.hpp"
#include "nodes/home/api/item_json.hpp"
#include "nodes/home/api/json_body.hpp"
#include "nodes/home/api/library_arguments.hpp"

#include <memory>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

namespace hearth::gateway {

namespace {

constexpr std::size_t digested_items_max = 200;
/// A play changes one entry, and the client then fetches this many again.
constexpr std::size_t digest_run_length = 25;
constexpr std::uint32_t digest_page_length = 500;
/// Bounds the work of one request. Lists beyond it get no digests, and the client reads them.
constexpr std::size_t digested_entries_max = 50'000;

/// DigestWalk reads items and their entries, one question at a time, and then answers.
class DigestWalk : public std::enable_shared_from_this<DigestWalk> {
 public:
  DigestWalk(media::MediaSource& library, MediaUrls urls, std::vector<ItemId> items,
             http::ExchangePtr exchange)
      : library_(library),
        urls_(std::move(urls)),
        items_(std::move(items)),
        exchange_(std::move(exchange)) {}

  void next_item() {
    if (digests_.size() == items_.size()) {
      exchange_->respond(ok({{"runLength", digest_run_length}, {"digests", digests_}}));
      return;
    }
    const auto id = items_.at(digests_.size());
    digests_.emplace_back();
    library_.show(urls_.home, id, [self = shared_from_this()](const Result<home::Item>& item) {
      if (item) {
        self->add(item.value());
        self->end_run();
      }
      if (item && item.value().kind == home::ItemKind::container) {
        self->read_page(item.value().id, "");
      } else {
        self->next_item();
      }
    });
  }

 private:
  void read_page(const ItemId& parent, const std::string& cursor) {
    home::BrowseItems question{parent, cursor, digest_page_length};
    question.options.with_missing = true;
    library_.browse(urls_.home, question,
                    [self = shared_from_this(), parent](const Result<home::ItemsPage>& page) {
                      self->on_page(parent, page);
                    });
  }

  void on_page(const ItemId& parent, const Result<home::ItemsPage>& page) {
    if (!page || entries_ >= digested_entries_max) {
      run_.clear();
      digests_.back().clear();
      next_item();
      return;
    }
    for (const auto& entry : page.value().items) {
      add(entry);
    }
    if (page.value().next.empty()) {
      end_run();
      next_item();
    } else {
      read_page(parent, page.value().next);
    }
  }

  void add(const home::Item& item) {
    ++entries_;
    run_.push_back(item_json(item, urls_));
    if (run_.size() == digest_run_length) {
      end_run();
    }
  }

  void end_run() {
    if (!run_.empty()) {
      digests_.back().push_back(short_digest(ok(run_).body));
      run_.clear();
    }
  }

  media::MediaSource& library_;
  MediaUrls urls_;
  std::vector<ItemId> items_;
  http::ExchangePtr exchange_;
  std::vector<std::vector<std::string>> digests_;
  nlohmann::ordered_json run_ = nlohmann::ordered_json::array();
  std::size_t entries_ = 0;
};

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

}  // namespace

std::string short_digest(std::string_view text) {
  constexpr std::size_t digits = 16;
  return to_text(seal::digest_as<ItemId>(Bytes(text.begin(), text.end()))).substr(0, digits);
}

http::RouteHandler digest_route(const ApiContext& context) {
  return answering_errors(
      [context](const http::ExchangePtr& exchange, const http::PathValues& values) -> Result<void> {
        HEARTH_TRY_VALUE(home, home_of(values));
        HEARTH_TRY_VALUE(items, items_to_digest(exchange->request()));
        auto urls = urls_for(context, exchange->request(), home);
        if (urls.capability.empty()) {
          urls.capability = "local";  // The local token's URLs change every hour.
        }
        std::make_shared<DigestWalk>(context.library, urls, items, exchange)->next_item();
        return {};
      });
}

}  // namespace hearth::gateway
