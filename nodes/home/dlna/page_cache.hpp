#pragma once

#include "messages/home/list_options.hpp"
#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/media/library.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace hearth::dlna {

struct ListQuery {
  NodeId home = {};
  ItemId parent = {};
  std::vector<home::SortKey> sort = {};
  std::string words = {};  ///< If not empty, the list is the result of a search.
  home::ListForm form = {};
};

/// Consecutive items of a list, and their DIDL as it was last asked for.
struct Page {
  std::vector<home::Item> items = {};
  std::uint32_t total = 0;  ///< Of the whole list.
  /// By style and container. A fragment is escaped for SOAP, and empty until it is needed.
  std::map<std::string, std::vector<std::string>> fragments = {};
  std::size_t item_bytes = 0;
  std::size_t fragment_bytes = 0;
};

struct PageRun {
  std::shared_ptr<Page> page = {};
  std::size_t begin = 0;
  std::size_t end = 0;

  [[nodiscard]] std::span<const home::Item> items() const {
    return {page->items.data() + begin, end - begin};
  }
};

struct Span {
  std::uint32_t start = 0;
  std::uint32_t count = 0;
};

struct Window {
  std::vector<PageRun> runs = {};
  std::uint32_t total = 0;
};

/// PageCache holds the most recently used pages of lists, and reads ahead of its readers.
///
/// Every answer of a home carries the revision of the caller's library. A page is served only
/// while its revision was confirmed by a question asked less than `lease` ago, so it does not
/// outlive a share. A new revision or a failure drops all pages of that home. Call `poll` more
/// often than `lease` to keep them usable. Readers of one page share its question.
class PageCache {
 public:
  static constexpr std::uint32_t page_items = 200;
  static constexpr std::size_t bytes_max = 32U << 20U;
  static constexpr std::size_t pages_max = 1024;
  static constexpr Millis lease{2000};

  PageCache(http::EventLoop& loop, media::MediaSource& source, std::function<void()> on_change)
      : loop_(loop), source_(source), on_change_(std::move(on_change)) {}

  /// A span with a count of zero reads only the total.
  Task<Window> read(ListQuery list, Span span);
  void poll(const NodeId& home);
  /// Whether the home has answered a question asked at `since` or later. Zero: any home.
  [[nodiscard]] bool has_answered(const NodeId& home, Instant since) const;
  /// Evicts pages down to the limits. Call it after adding fragments.
  void trim();
  void clear();

 private:
  using Key = std::pair<NodeId, std::string>;
  using PagePtr = std::shared_ptr<Page>;

  struct Entry {
    PagePtr page;
    Instant used_at;
  };
  struct HomeState {
    std::optional<std::uint64_t> revision;  ///< Zero after a failure.
    Instant confirmed_at;
  };

  [[nodiscard]] static Key key_of(const ListQuery& list, Span span);
  /// Dropping its task does not end the question, so the page is still cached.
  Task<PagePtr> get(const ListQuery& list, Span span);
  Task<PagePtr> fetch(ListQuery list, Span span);
  Task<home::ItemsPage> ask(const ListQuery& list, Span span);
  void observe(const NodeId& home, Instant asked_at, const Result<home::ItemsPage>& answer);

  http::EventLoop& loop_;
  media::MediaSource& source_;
  std::function<void()> on_change_;
  std::map<Key, Entry> pages_;
  std::map<Key, std::vector<media::Reply<PagePtr>>> fetching_;
  std::map<NodeId, HomeState> homes_;
  Instant cleared_at_;
  TaskScope tasks_;
};

}  // namespace hearth::dlna
