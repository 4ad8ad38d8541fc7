#include "nodes/home/dlna/page_cache.hpp"

#include "messages/home/views.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <tuple>

namespace hearth::dlna {

namespace {

constexpr std::uint32_t pages_ahead_max = 4;

}  // namespace

PageCache::Key PageCache::key_of(const ListQuery& list, Span span) {
  auto text = fmt::format("{} {} {} {} {} ", to_text(list.parent), list.form.kinds,
                          list.form.is_flat, span.start, span.count);
  for (const auto& key : list.sort) {
    text += fmt::format("{}{}", key.is_descending ? '-' : '+', static_cast<int>(key.field));
  }
  return {list.home, text + ' ' + list.words};
}

Task<Window> PageCache::read(ListQuery list, Span span) {
  if (span.count == 0) {
    const auto page = co_await get(list, {0, 1});
    co_return Window{{}, page->total};
  }
  for (Window found;;) {
    const auto first = span.start - span.start % page_items;
    const auto page = co_await get(list, {first, page_items});
    const auto size = static_cast<std::uint32_t>(page->items.size());
    const auto begin = std::min(span.start - first, size);
    const auto taken = std::min(span.count, size - begin);
    const auto pages_after =
        size == page_items && page->total > first ? (page->total - first - 1) / page_items : 0;
    found.runs.push_back({page, begin, begin + taken});
    found.total = page->total;
    span = {first + page_items, span.count - taken};
    const auto ahead = std::min({pages_after, pages_ahead_max, span.count / page_items + 1});
    for (std::uint32_t i = 1; i <= ahead; ++i) {
      std::ignore = get(list, {first + i * page_items, page_items});
    }
    if (span.count == 0 || pages_after == 0) {
      co_return found;
    }
  }
}

Task<PageCache::PagePtr> PageCache::get(const ListQuery& list, Span span) {
  const auto key = key_of(list, span);
  const auto now = http::EventLoop::now();
  if (const auto cached = pages_.find(key);
      cached != pages_.end() && now - homes_[list.home].confirmed_at < lease) {
    cached->second.used_at = now;
    co_return cached->second.page;
  }
  auto& waiting = fetching_[key];
  auto fetched = Task<PagePtr>::of_reply([&](auto reply) { waiting.push_back(std::move(reply)); });
  if (waiting.size() == 1) {
    tasks_.bind(fetch(list, span)).then([this, key](const Result<PagePtr>& page) {
      const auto readers = fetching_.extract(key);
      for (const auto& reply : readers.mapped()) {
        reply(page);
      }
    });
  }
  co_return co_await std::move(fetched);
}

Task<PageCache::PagePtr> PageCache::fetch(ListQuery list, Span span) {
  const auto page = std::make_shared<Page>();
  const auto asked_at = http::EventLoop::now();
  std::uint32_t have = 0;
  // A home cuts a page short if its items have very long tags.
  for (bool is_short = true; is_short;) {
    have = static_cast<std::uint32_t>(page->items.size());
    auto answer = co_await ask(list, {span.start + have, span.count - have});
    page->items.reserve(have + answer.items.size());
    for (std::size_t i = 0; i < answer.items.size() && have + i < span.count; ++i) {
      page->item_bytes += sizeof(home::Item) + home::encoded_bytes_max(answer.items[i]);
      page->items.push_back(std::move(answer.items[i]));
    }
    page->total = answer.total;
    is_short = !answer.items.empty() && page->items.size() < span.count && !answer.next.empty();
  }
  // A page that was put together from several answers may mix revisions.
  // The revision also misses that another person shows a playlist to the family, or stops.
  if (have == 0 && asked_at > cleared_at_ && list.parent != home::view_id(home::View::playlists)) {
    pages_[key_of(list, span)] = {page, asked_at};
    trim();
  }
  co_return page;
}

Task<home::ItemsPage> PageCache::ask(const ListQuery& list, Span span) {
  const media::Library library(source_, list.home);
  const home::ListOptions options{
      .offset = span.start, .sort = list.sort, .counts = true, .form = list.form};
  const auto asked_at = http::EventLoop::now();
  auto asked = list.words.empty()
                   ? library.browse({list.parent, {}, span.count, options})
                   : library.search({list.words, {}, span.count, list.parent, options});
  auto answer = co_await media::with_deadline(loop_, std::move(asked)).result();
  observe(library.home(), asked_at, answer);
  co_return answer;
}

void PageCache::poll(const NodeId& home) {
  tasks_.bind(ask({home}, {0, 1})).detach();
}

bool PageCache::has_answered(const NodeId& home, Instant since) const {
  return std::ranges::any_of(homes_, [&](const auto& each) {
    return (home.is_zero() || each.first == home) && each.second.confirmed_at >= since;
  });
}

void PageCache::observe(const NodeId& home, Instant asked_at,
                        const Result<home::ItemsPage>& answer) {
  auto& state = homes_[home];
  if (answer) {
    state.confirmed_at = std::max(state.confirmed_at, asked_at);
  } else if (media::is_missing(answer.error()) || answer.error().code == ErrorCode::value_invalid) {
    return;
  }
  const auto before = std::exchange(state.revision, answer ? answer.value().revision : 0);
  if (before && before != state.revision) {
    std::erase_if(pages_, [&home](const auto& entry) { return entry.first.first == home; });
    on_change_();
  }
}

void PageCache::trim() {
  const auto size_of = [](const auto& entry) {
    return entry.second.page->item_bytes + entry.second.page->fragment_bytes;
  };
  std::size_t bytes = 0;
  for (const auto& entry : pages_) {
    bytes += size_of(entry);
  }
  while (bytes > bytes_max || pages_.size() > pages_max) {
    const auto oldest =
        std::min_element(pages_.begin(), pages_.end(), [](const auto& left, const auto& right) {
          return left.second.used_at < right.second.used_at;
        });
    bytes -= size_of(*oldest);
    pages_.erase(oldest);
  }
}

void PageCache::clear() {
  pages_.clear();
  cleared_at_ = http::EventLoop::now();
}

}  // namespace hearth::dlna
