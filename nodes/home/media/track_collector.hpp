#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/media/library.hpp"
#include "nodes/home/media/play_rule.hpp"

#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace hearth::media {

/// TrackCollector lists what Play on an item queues, by the rules of play_rule.hpp: the files below
/// a container, depth first; the series of an episode; the book of an audiobook's file; or the
/// parts of a film. It must outlive its tasks, of which one is pending at a time.
class TrackCollector final {
 public:
  /// With a `loop`, a home that is silent before the first batch soon counts as offline.
  TrackCollector(MediaSource& source, PlayWish wish, http::EventLoop* loop = nullptr)
      : library_(source, wish.home), wish_(std::move(wish)), loop_(loop) {}

  /// Gives at least one track. For a large tree it ends early, so that playing can start.
  /// Errors: `not_found` if there is nothing to play, and those of the source.
  Task<TrackBatch> first();
  /// Gives further tracks. Call it after each batch that is not the last.
  Task<TrackBatch> more();

 private:
  struct Entry {
    home::Item item;
    std::unique_ptr<Pages> rest = {};  ///< Null until its first page has been read.
  };

  template <class T>
  Task<T> counted(Task<T> question);
  Task<home::Item> find_root();
  void begin_at(const home::Item& root);
  Task<> take_next_file();
  [[nodiscard]] bool has_enough() const;
  [[nodiscard]] bool is_batch_due(Instant due) const;
  Task<> read_page(Entry list);
  void take_items(const home::Item& parent, const std::vector<home::Item>& items);
  /// Whether another version of it, or the film of which it is a part, was taken before.
  bool repeats_film(const home::Item& file);
  void take_file(home::Item file);
  Result<TrackBatch> deliver(bool is_last);

  Library library_;
  PlayWish wish_;
  http::EventLoop* loop_;
  home::Item root_;
  ItemId first_file_;  ///< Where playing begins, if that is known before the files are read.
  /// Its place in `batch_`. While that is unknown, any file may be the first.
  std::optional<std::size_t> start_;
  std::size_t skipped_ = 0;  ///< The members of `root_` that a reading from `first_file_` has left.
  std::deque<Entry> unvisited_;
  TrackBatch batch_;
  std::set<ItemId> films_;
  std::vector<home::Item> last_resorts_;
  std::optional<bool> shows_photos_;  ///< The first batch decides it.
  std::size_t doubtful_photos_ = 0;   ///< Those in `batch_` until then.
  std::size_t delivered_ = 0;
  std::size_t pages_ = 0;
};

}  // namespace hearth::media
