#include "nodes/home/visit/visit_source.hpp"

#include "messages/home/library_question.hpp"
#include "messages/home/views.hpp"
#include "nodes/home/media/library.hpp"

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
Result<home::LibraryAnswer> page_of(const home::ItemsPage& all, const home::BrowseItems& query) {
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
    done(std::move(view));
  });
}

void VisitSource::refuse(const Answer& reply, const Error& error) {
  loop_.post([reply, error] { reply(error); });
}

void VisitSource::hide_private_data(home::ItemsPage& page) {
  std::erase_if(page.items, [this](const home::Item& item) {
    const bool is_shown =
        revealed_.contains(item.id) ||
        (shown_playlists_ == Playlists::of_the_family && item.context.playlist.is_shared);
    return item.collection == home::Collection::playlist && !is_shown;
  });
  for (auto& item : page.items) {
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
}

/// The home lists playlist files among the account's playlists, so offsets and totals are only
/// right if the whole list is filtered.
Task<home::LibraryAnswer> VisitSource::list_playlist_files(NodeId home, home::BrowseItems query,
                                                           std::string words) {
  media::Pages pages({whole_, home}, {query.parent, {}, UINT32_MAX, query.options, query.within},
                     std::move(words));
  pages.list.options.offset = 0;
  home::ItemsPage files;
  while (!pages.is_over() && files.items.size() < home::playlist_items_max) {
    co_await pages.next();
    hide_private_data(pages.page);
    files.items.append_range(pages.page.items);
  }
  files.revision = pages.page.revision;
  co_return page_of(files, query);
}

template <class Query>
Task<home::LibraryAnswer> VisitSource::list(NodeId home, Query query, std::string words) {
  const auto& parent = query.parent;
  if (parent == home::view_id(home::View::playlists)) {
    home::BrowseItems wanted{parent, query.cursor, query.limit, query.options, query.within};
    co_return co_await list_playlist_files(home, std::move(wanted), std::move(words));
  }
  if (!parent.is_zero() && !home::view_with_id(parent) && !public_containers_.contains(parent)) {
    co_await media::Library(*this, home).show(parent);  // It fails for a private playlist.
  }
  auto page = co_await media::Library(whole_, home).ask(query);
  hide_private_data(page);
  if (is_private_view(parent)) {
    page = {{}, {}, 0, page.revision};
  }
  co_return home::LibraryAnswer(std::move(page));
}

Task<home::LibraryAnswer> VisitSource::look_up(NodeId home, home::ShowItem query) {
  auto page = co_await media::Library(whole_, home).ask(query);
  hide_private_data(page);
  if (page.items.empty()) {
    co_return outside_visit();
  }
  if (query.item == home::view_id(home::View::playlists)) {
    const home::BrowseItems first{query.item, {}, 1};
    const auto files = co_await media::Library(*this, home).browse(first).result();
    page.items.front().context.child_count = files ? files.value().total : 0;
  }
  co_return home::LibraryAnswer(std::move(page));
}

/// Each of these tasks waits for the source below, so none replies inside the call.
void VisitSource::ask(const NodeId& home, const home::LibraryQuestion& question, Answer reply) {
  const auto chosen = scope_.find(home);
  const auto narrowed = [&chosen](auto query) {
    query.within = chosen->second;
    return query;
  };
  if (chosen == scope_.end()) {
    refuse(reply, {ErrorCode::home_unknown, "this home is not part of the visit"});
  } else if (const auto* browsing = std::get_if<home::BrowseItems>(&question)) {
    list(home, narrowed(*browsing), {}).then(std::move(reply));
  } else if (const auto* searching = std::get_if<home::SearchItems>(&question)) {
    list(home, narrowed(*searching), searching->query).then(std::move(reply));
  } else if (const auto* showing = std::get_if<home::ShowItem>(&question)) {
    look_up(home, narrowed(*showing)).then(std::move(reply));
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
