#include "nodes/home/dlna/page_cache.hpp"

#include "messages/home/library_question.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <fmt/format.h>

namespace hearth::dlna {

namespace {

constexpr std::uint32_t pages_ahead_max = 4;

home::LibraryQuestion question_for(const ListQuery& list, Span span) {
  const home::ListOptions options{
      .offset = span.start, .sort = list.sort, .counts = true, .form = list.form};
  if (list.words.empty()) {
    return home::BrowseItems{list.parent, {}, span.count, options};
  }
  return home::SearchItems{list.words, {}, span.count, list.parent, options};
}

}  // namespace

PageCache::Key PageCache::key_of(const ListQuery& list, Span span) {
  auto text = fmt::format("{} {} {} {} {} ", to_text(list.parent), list.form.kinds,
                          list.form.is_flat, span.start, span.count);
  for (const auto& key : list.sort) {
    text += fmt::format("{}{}", key.is_descending ? '-' : '+', static_cast<int>(key.field));
  }
  return {list.home, text + ' ' + list.words};
}

void PageCache::read(const ListQuery& list, Span span, const media::Reply<Window>& reply) {
  if (span.count != 0) {
    read_rest(list, span, {}, reply);
    return;
  }
  get(list, {0, 1}, [reply](const auto& page) {
    reply(page ? Result<Window>(Window{{}, page.value()->total}) : page.error());
  });
}

void PageCache::read_rest(const ListQuery& list, Span rest, Window window,
                          const media::Reply<Window>& reply) {
  const auto first = rest.start - rest.start % page_items;
  get(list, {first, page_items},
      [this, list, rest, first, found = std::move(window), reply](const auto& result) mutable {
        if (!result) {
          reply(result.error());
          return;
        }
        const auto& page = result.value();
        const auto size = static_cast<std::uint32_t>(page->items.size());
        const auto begin = std::min(rest.start - first, size);
        const auto taken = std::min(rest.count, size - begin);
        const auto left = rest.count - taken;
        const auto pages_after =
            size == page_items && page->total > first ? (page->total - first - 1) / page_items : 0;
        found.runs.push_back({page, begin, begin + taken});
        found.total = page->total;
        if (left == 0 || pages_after == 0) {
          reply(std::move(found));
        } else {
          read_rest(list, {first + page_items, left}, std::move(found), reply);
        }
        const auto ahead = std::min({pages_after, pages_ahead_max, left / page_items + 1});
        for (std::uint32_t i = 1; i <= ahead; ++i) {
          get(list, {first + i * page_items, page_items}, [](const auto&) {});
        }
      });
}

void PageCache::get(const ListQuery& list, Span span, PageReply reply) {
  const auto key = key_of(list, span);
  const auto now = http::EventLoop::now();
  if (const auto cached = pages_.find(key);
      cached != pages_.end() && now - homes_[list.home].confirmed_at < lease) {
    cached->second.used_at = now;
    reply(cached->second.page);
    return;
  }
  auto& waiting = fetching_[key];
  waiting.push_back(std::move(reply));
  if (waiting.size() == 1) {
    fetch(list, span, std::make_shared<Page>());
  }
}

void PageCache::fetch(const ListQuery& list, Span span, const std::shared_ptr<Page>& page) {
  const auto have = static_cast<std::uint32_t>(page->items.size());
  const auto asked_at = http::EventLoop::now();
  auto on_answer = [this, list, span, page, have, asked_at](const Result<BorrowedPage>& answer) {
    observe(list.home, asked_at, answer);
    const auto key = key_of(list, span);
    if (answer) {
      const auto& items = answer.value()->items;
      page->items.reserve(have + items.size());
      for (std::size_t i = 0; i < items.size() && have + i < span.count; ++i) {
        page->items.push_back(items[i]);
        page->item_bytes += sizeof(home::Item) + home::encoded_bytes_max(items[i]);
      }
      page->total = answer.value()->total;
      // A home cuts a page short if its items have very long tags.
      if (!items.empty() && page->items.size() < span.count && !answer.value()->next.empty()) {
        fetch(list, span, page);
        return;
      }
      // A page that was put together from several answers may mix revisions.
      // The revision also misses that another person shows a playlist to the family, or stops.
      if (have == 0 && asked_at > cleared_at_ &&
          list.parent != home::view_id(home::View::playlists)) {
        pages_[key] = {page, asked_at};
        trim();
      }
    }
    const auto waiting = std::move(fetching_[key]);
    fetching_.erase(key);
    for (const auto& reply : waiting) {
      reply(answer ? Result<std::shared_ptr<Page>>(page) : answer.error());
    }
  };
  source_.ask(list.home, question_for(list, {span.start + have, span.count - have}),
              std::move(on_answer));
}

void PageCache::poll(const NodeId& home) {
  source_.ask(home, question_for({home}, {0, 1}),
              [this, home, asked_at = http::EventLoop::now()](const auto& answer) {
                observe(home, asked_at, answer);
              });
}

bool PageCache::has_answered(const NodeId& home, Instant since) const {
  return std::ranges::any_of(homes_, [&](const auto& each) {
    return (home.is_zero() || each.first == home) && each.second.confirmed_at >= since;
  });
}

void PageCache::observe(const NodeId& home, Instant asked_at, const Result<BorrowedPage>& answer) {
  auto& state = homes_[home];
  if (answer) {
    state.confirmed_at = std::max(state.confirmed_at, asked_at);
  } else if (const auto code = answer.error().code; code == ErrorCode::item_unknown ||
                                                    code == ErrorCode::item_gone ||
                                                    code == ErrorCode::value_invalid) {
    return;
  }
  const auto before = std::exchange(state.revision, answer ? answer.value()->revision : 0);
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
