#include "nodes/home/gateway/session_source.hpp"

#include "messages/home/library_question.hpp"
#include "messages/home/list_messages.hpp"
#include "nodes/home/gateway/stream_fetcher.hpp"

#include <type_traits>
#include <utility>
#include <variant>

namespace hearth::gateway {
namespace {

template <class Value>
LibraryClient::Done expecting(media::Reply<Value> reply) {
  return [done = std::move(reply)](Result<client::Answer> answer) {
    const auto convert = []<class Given>(Given& given) -> Result<Value> {
      if constexpr (std::is_convertible_v<Given, Value>) {
        return Value(std::move(given));
      } else {
        return Error{ErrorCode::message_malformed, "the client session answered something else"};
      }
    };
    done(answer ? std::visit(convert, answer.value()) : answer.error());
  };
}

}  // namespace

void SessionSource::homes(media::Reply<client::HomesView> reply) {
  library_.ask(client::ShowHomes{}, expecting(std::move(reply)));
}

void SessionSource::ask(const NodeId& home, const home::LibraryQuestion& question,
                        media::Reply<home::LibraryAnswer> reply) {
  // Pages and media servers poll the state of a scan while nobody looks.
  if (!std::holds_alternative<home::ShowScan>(question)) {
    paths_.of(home)->used();
  }
  const auto* show = std::get_if<home::ShowItem>(&question);
  const auto done = expecting(std::move(reply));
  library_.ask(client::AskHome{home, question}, [items = items_, home,
                                                 shown = show != nullptr ? show->item : ItemId{},
                                                 done](Result<client::Answer> answer) {
    items->forget(home, shown);
    if (const auto* page = answer ? std::get_if<home::ItemsPage>(&answer.value()) : nullptr) {
      for (const auto& item : page->items) {
        items->remember(home, item, http::EventLoop::now());
      }
    }
    done(std::move(answer));
  });
}

std::shared_ptr<media::MediaStream> SessionSource::open(const media::Fetch& fetch,
                                                        media::StreamConsumer& consumer) {
  const auto paths = paths_.of(fetch.home);
  paths->used();
  const bool is_near = paths->choice().path(http::EventLoop::now()) == home::PathKind::lan;
  return is_near ? open_stream(fetch, consumer) : objects_.open(fetch, consumer);
}

std::shared_ptr<media::MediaStream> SessionSource::open_stream(const media::Fetch& fetch,
                                                               media::StreamConsumer& consumer) {
  auto fetcher = std::make_shared<StreamFetcher>(paths_.of(fetch.home), fetch, consumer);
  fetcher->start();
  return fetcher;
}

}  // namespace hearth::gateway
