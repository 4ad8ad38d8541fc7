#include "nodes/home/visit/visit_source.hpp"

#include "messages/home/library_question.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <charconv>
#include <string>
#include <utility>
#include <variant>

namespace hearth::visit {

namespace {

constexpr std::size_t public_containers_max = 100'000;

Error outside_visit() {
  return {ErrorCode::item_unknown, "this is not part of the visit"};
}

bool is_private_view(const ItemId& id) {
  using home::View;
  const auto view = home::view_with_id(id).value_or(home::ViewName{}).view;
  return (view >= View::favourites && view <= View::queue) || view == View::next_up ||
         (view >= View::mix && view <= View::rated);
}

/// The page of `all` that `query` asks for. Its cursors are offsets.
template <class Query>
Result<home::LibraryAnswer> page_of(const home::ItemsPage& all, const Query& query) {
  std::size_t at = query.options.offset;
  const auto* end = query.cursor.data() + query.cursor.size();
  if (std::from_chars(query.cursor.data(), end, at).ptr != end) {
    return Error{ErrorCode::cursor_invalid, {}};
  }
  home::ItemsPage page{{}, {}, static_cast<std::uint32_t>(all.items.size()), all.revision};
  for (; at < all.items.size() && page.items.size() < query.limit; ++at) {
    page.items.push_back(all.items[at]);
  }
  if (at < all.items.size()) {
    page.next = std::to_string(at);
  }
  return home::LibraryAnswer(std::move(page));
}

class RefusedStream final : public media::MediaStream {
 public:
  RefusedStream(http::EventLoop& loop, media::StreamConsumer& consumer)
      : timer_(loop.after({}, [&consumer] { consumer.on_failed(outside_visit()); })) {}
  void taken(std::uint64_t /*bytes*/) override {}
  void cancel() override { timer_.reset(); }

 private:
  std::shared_ptr<void> timer_;
};

}  // namespace

void VisitSource::set_scope(Scope scope) {
  scope_ = std::move(scope);
  public_containers_.clear();
  revealed_.clear();
}

void VisitSource::homes(media::Reply<client::HomesView> reply) {
  whole_.homes([this, done = std::move(reply)](Result<client::HomesView> view) {
    if (view) {
      std::erase_if(view.value().homes,
                    [this](const auto& each) { return !scope_.contains(each.home); });
    }
    done(view);
  });
}

void VisitSource::refuse(const Answer& reply, const Error& error) {
  loop_.post([reply, error] { reply(error); });
}

void VisitSource::ask_without_private_data(const NodeId& home,
                                           const home::LibraryQuestion& question,
                                           const media::Reply<home::ItemsPage>& reply) {
  whole_.ask(home, question, [this, reply](Result<home::LibraryAnswer> answer) {
    if (!answer) {
      reply(answer.error());
      return;
    }
    auto* page = std::get_if<home::ItemsPage>(&answer.value());
    if (page == nullptr) {
      reply(Error{ErrorCode::message_malformed, {}});
      return;
    }
    std::erase_if(page->items, [this](const home::Item& item) {
      const bool is_shown =
          revealed_.contains(item.id) ||
          (shown_playlists_ == Playlists::of_the_family && item.context.playlist.is_shared);
      return item.collection == home::Collection::playlist && !is_shown;
    });
    for (auto& item : page->items) {
      item.context.marks = {};
      item.context.film.progress = {};
      if (is_private_view(item.id)) {
        item.context = {};
        item.duration_ms = 0;
      }
      // A playlist may stop being shown.
      if (item.kind == home::ItemKind::container && item.collection != home::Collection::playlist &&
          public_containers_.size() < public_containers_max) {
        public_containers_.insert(item.id);
      }
    }
    reply(std::move(*page));
  });
}

/// The home lists playlist files among the account's playlists, so offsets and totals are only
/// right if the whole list is filtered.
template <class Query>
void VisitSource::list_playlist_files(const NodeId& home, const Query& query,
                                      const home::ItemsPage& so_far, const Answer& reply) {
  auto next = query;
  next.cursor = so_far.next;
  next.limit = limits::page_items_max;
  next.options.offset = 0;
  ask_without_private_data(
      home, next, [this, home, query, so_far, reply](Result<home::ItemsPage> page) {
        if (!page) {
          reply(page.error());
          return;
        }
        auto& all = page.value();
        all.items.insert(all.items.begin(), so_far.items.begin(), so_far.items.end());
        if (all.next.empty() || all.items.size() >= home::playlist_items_max) {
          reply(page_of(all, query));
        } else {
          list_playlist_files(home, query, all, reply);
        }
      });
}

template <class Query>
void VisitSource::list(const NodeId& home, const Query& query, const Answer& reply) {
  const auto forward = [this, home, query, reply] {
    const bool is_hidden = is_private_view(query.parent);
    ask_without_private_data(home, query, [reply, is_hidden](Result<home::ItemsPage> page) {
      if (!page) {
        reply(page.error());
      } else if (is_hidden) {
        reply(home::LibraryAnswer(home::ItemsPage{{}, {}, 0, page.value().revision}));
      } else {
        reply(home::LibraryAnswer(std::move(page.value())));
      }
    });
  };
  const auto& parent = query.parent;
  if (parent == home::view_id(home::View::playlists)) {
    list_playlist_files(home, query, {}, reply);
  } else if (parent.is_zero() || home::view_with_id(parent) ||
             public_containers_.contains(parent)) {
    forward();
  } else {
    show(home, parent, [forward, reply](const Result<home::Item>& shown) {
      shown ? forward() : reply(shown.error());
    });
  }
}

void VisitSource::look_up(const NodeId& home, const home::ShowItem& query, const Answer& reply) {
  const auto on_item = [this, home, query, reply](const Result<home::ItemsPage>& page) {
    if (!page) {
      reply(page.error());
    } else if (page.value().items.empty()) {
      reply(outside_visit());
    } else if (query.item != home::view_id(home::View::playlists)) {
      reply(home::LibraryAnswer(page.value()));
    } else {
      browse(home, {query.item, {}, 1}, [shown = page.value(), reply](const auto& files) mutable {
        shown.items.front().context.child_count = files ? files.value().total : 0;
        reply(home::LibraryAnswer(shown));
      });
    }
  };
  ask_without_private_data(home, query, on_item);
}

void VisitSource::ask(const NodeId& home, const home::LibraryQuestion& question, Answer reply) {
  const auto chosen = scope_.find(home);
  const auto narrowed = [&chosen](auto query) {
    query.within = chosen->second;
    return query;
  };
  if (chosen == scope_.end()) {
    refuse(reply, {ErrorCode::home_unknown, "this home is not part of the visit"});
  } else if (const auto* browsing = std::get_if<home::BrowseItems>(&question)) {
    list(home, narrowed(*browsing), reply);
  } else if (const auto* searching = std::get_if<home::SearchItems>(&question)) {
    list(home, narrowed(*searching), reply);
  } else if (const auto* showing = std::get_if<home::ShowItem>(&question)) {
    look_up(home, narrowed(*showing), reply);
  } else {
    refuse(reply, {ErrorCode::not_allowed, "a visit may only browse, search and play"});
  }
}

std::shared_ptr<media::MediaStream> VisitSource::open(const media::Fetch& fetch,
                                                      media::StreamConsumer& consumer) {
  const auto chosen = scope_.find(fetch.home);
  if (chosen == scope_.end()) {
    return std::make_shared<RefusedStream>(loop_, consumer);
  }
  auto narrowed = fetch;
  narrowed.within = chosen->second;
  return whole_.open(narrowed, consumer);
}

}  // namespace hearth::visit
