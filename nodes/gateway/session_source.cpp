#include "nodes/gateway/session_source.hpp"

#include "nodes/gateway/stream_fetcher.hpp"

#include <utility>
#include <variant>

namespace hearth::gateway {
namespace {

template <class Value>
LibraryClient::Done expecting(media::Reply<Value> reply) {
  return [done = std::move(reply)](Result<client::Answer> answer) {
    if (!answer) {
      done(answer.error());
    } else if (auto* value = std::get_if<Value>(&answer.value())) {
      done(std::move(*value));
    } else {
      done(Error{ErrorCode::message_malformed, "the client session answered something else"});
    }
  };
}

}  // namespace

void SessionSource::homes(media::Reply<client::HomesView> reply) {
  library_.ask(client::ShowHomes{}, expecting(std::move(reply)));
}

void SessionSource::browse(const NodeId& home, const home::BrowseItems& query,
                           media::Reply<home::ItemsPage> reply) {
  library_.ask(client::AskHome{home, query}, expecting(std::move(reply)));
}

void SessionSource::search(const NodeId& home, const home::SearchItems& query,
                           media::Reply<home::ItemsPage> reply) {
  library_.ask(client::AskHome{home, query}, expecting(std::move(reply)));
}

void SessionSource::show(const NodeId& home, const ItemId& item, media::Reply<home::Item> reply) {
  library_.ask(
      client::AskHome{home, home::ShowItem{item}},
      expecting<home::ItemsPage>([done = std::move(reply)](const Result<home::ItemsPage>& page) {
        if (page && page.value().items.size() == 1) {
          done(page.value().items.front());
        } else {
          done(page ? Error{ErrorCode::item_unknown, "no item has this id"} : page.error());
        }
      }));
}

void SessionSource::find_folder(const NodeId& home, const home::FindFolder& query,
                                media::Reply<home::FolderFound> reply) {
  library_.ask(client::AskHome{home, query}, expecting(std::move(reply)));
}

void SessionSource::start_scan(const NodeId& home, media::Reply<home::ScanShown> reply) {
  library_.ask(client::AskHome{home, home::StartRescan{}}, expecting(std::move(reply)));
}

void SessionSource::show_scan(const NodeId& home, media::Reply<home::ScanShown> reply) {
  library_.ask(client::AskHome{home, home::ShowScan{}}, expecting(std::move(reply)));
}

std::shared_ptr<media::MediaStream> SessionSource::open(const media::Fetch& fetch,
                                                        media::StreamConsumer& consumer) {
  auto fetcher = std::make_shared<StreamFetcher>(loop_, connector_, library_, fetch, consumer);
  fetcher->start();
  return fetcher;
}

}  // namespace hearth::gateway
