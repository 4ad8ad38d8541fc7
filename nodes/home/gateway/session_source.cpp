#include "nodes/home/gateway/session_source.hpp"

#include "actors/client/stream_fetcher.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/list_messages.hpp"
#include "nodes/common/support/monitoring/metrics.hpp"
#include "nodes/home/api/path_route.hpp"
#include "nodes/home/media/encoding.hpp"

#include <span>
#include <string>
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
    const auto* page = answer ? std::get_if<home::ItemsPage>(&answer.value()) : nullptr;
    for (const auto& item : page == nullptr ? std::span<const home::Item>() : page->items) {
      if (!item.title.empty()) {  // A brief item says too little to be played.
        items->remember(home, item, http::EventLoop::now());
      }
    }
    done(std::move(answer));
  });
}

void SessionSource::ask_as(const home::GrantId& grant, const NodeId& home,
                           const home::LibraryQuestion& question,
                           media::Reply<home::LibraryAnswer> reply) {
  if (const auto* access = std::get_if<home::AccessQuestion>(&question)) {
    auto named = *access;
    named.app = grant;
    ask(home, named, std::move(reply));
  } else {
    ask(home, question, std::move(reply));
  }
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
  client::FetchOrder order{media::request_of(fetch), fetch.version,
                           media::is_transcoded(fetch.rendition.format)};
  order.request.offers_gcm = seal::has_hardware_gcm();
  auto fetcher =
      std::make_shared<client::StreamFetcher>(paths_.of(fetch.home), std::move(order), consumer);
  fetcher->start();
  return fetcher;
}

void SessionSource::path(const NodeId& home, media::Reply<client::PathView> reply) {
  paths_.of(home)->show([&loop = loop_, done = std::move(reply)](const auto& view) {
    loop.post([done, view] { done(view); });
  });
}

void SessionSource::show_paths(Metrics& metrics) const {
  const auto& counts = paths_.counts();
  for (std::size_t kind = 0; kind < client::PathCounts::kinds; ++kind) {
    const Metrics::Labels labels{
        {"path", std::string(path_name(static_cast<home::PathKind>(kind)))}};
    metrics.set_counter("hearth_path_streams_total", labels,
                        static_cast<double>(counts.streams.at(kind).load()));
    metrics.set_counter("hearth_path_bytes_total", labels,
                        static_cast<double>(counts.bytes.at(kind).load()));
  }
}

}  // namespace hearth::gateway
