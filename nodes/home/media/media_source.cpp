#include "nodes/home/media/media_source.hpp"

#include "messages/home/library_question.hpp"
#include "messages/seal/random.hpp"
#include "nodes/home/media/encoding.hpp"

#include <algorithm>
#include <utility>
#include <variant>

namespace hearth::media {

namespace {

template <class Value>
Reply<home::LibraryAnswer> expecting(Reply<Value> reply) {
  return [done = std::move(reply)](const Result<home::LibraryAnswer>& answer) {
    if (!answer) {
      done(answer.error());
    } else if (const auto* value = std::get_if<Value>(&answer.value())) {
      done(*value);
    } else {
      done(Error{ErrorCode::message_malformed, "the home answered something else"});
    }
  };
}

}  // namespace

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

void MediaSource::browse(const NodeId& home, const home::BrowseItems& query,
                         Reply<home::ItemsPage> reply) {
  ask(home, query, expecting(std::move(reply)));
}

void MediaSource::search(const NodeId& home, const home::SearchItems& query,
                         Reply<home::ItemsPage> reply) {
  ask(home, query, expecting(std::move(reply)));
}

void MediaSource::find_folder(const NodeId& home, const home::FindFolder& query,
                              Reply<home::FolderFound> reply) {
  ask(home, query, expecting(std::move(reply)));
}

void MediaSource::start_scan(const NodeId& home, Reply<home::ScanShown> reply) {
  ask(home, home::StartRescan{}, expecting(std::move(reply)));
}

void MediaSource::show_scan(const NodeId& home, Reply<home::ScanShown> reply) {
  ask(home, home::ShowScan{}, expecting(std::move(reply)));
}

void MediaSource::show(const NodeId& home, const ItemId& item, Reply<home::Item> reply,
                       bool follows_heirs) {
  const auto only_item = [done = std::move(reply)](const Result<home::ItemsPage>& page) {
    if (!page) {
      done(page.error());
    } else if (page.value().items.size() == 1) {
      done(page.value().items.front());
    } else {
      done(Error{ErrorCode::item_unknown, "no item has this id"});
    }
  };
  ask(home, home::ShowItem{item, {}, follows_heirs}, expecting<home::ItemsPage>(only_item));
}

std::optional<home::Item> MediaSource::recall(const NodeId& /*home*/, const ItemId& /*item*/,
                                              Millis /*age_max*/) {
  return std::nullopt;
}

void MediaSource::show_to_play(const NodeId& home, const ItemId& item, Reply<home::Item> reply) {
  if (const auto known = recall(home, item, recent_age_max)) {
    reply(*known);
  } else {
    show(home, item, std::move(reply));
  }
}

void MediaSource::record(const NodeId& home, home::PersonalChange change,
                         Reply<home::ItemsPage> reply) {
  if (change.id.is_zero()) {
    change.id = seal::random_id<home::ChangeId>();
  }
  ask(home, std::move(change), expecting(std::move(reply)));
}

void MediaSource::manage(const NodeId& home, home::AccessQuestion question,
                         Reply<home::AccessShown> reply) {
  question.nonce = seal::random_id<home::ChangeId>();
  ask(home, std::move(question), expecting(std::move(reply)));
}

}  // namespace hearth::media
