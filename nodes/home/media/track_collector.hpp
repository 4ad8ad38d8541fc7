#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/media/media_source.hpp"
#include "nodes/home/media/play_rule.hpp"

#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace hearth::media {

/// TrackCollector lists what Play on an item queues, by the rules of play_rule.hpp: the files below
/// a container, depth first; the series of an episode; the book of an audiobook's file; or the
/// parts of a film. Dropping the collector cancels its work.
class TrackCollector final : public std::enable_shared_from_this<TrackCollector> {
 public:
  /// With a `loop`, a home that is silent before the first batch soon counts as offline.
  TrackCollector(MediaSource& source, PlayWish wish, http::EventLoop* loop = nullptr)
      : source_(source), wish_(std::move(wish)), loop_(loop) {}

  /// Replies with at least one track. For a large tree it replies early, so that playing can start.
  /// Errors: `not_found` if there is nothing to play, and those of the source.
  void first(Reply<TrackBatch> reply);
  /// Replies with further tracks. Call it after each batch that is not the last.
  void more(Reply<TrackBatch> reply);

 private:
  struct Entry {
    home::Item item;
    std::string cursor = {};
  };
  using OnPage = std::function<void(const home::ItemsPage&)>;

  /// An error ends the collection, unless it is a refusal and there is an `on_refusal`.
  void ask(const home::LibraryQuestion& question, OnPage on_page,
           std::function<void()> on_refusal = {});
  void begin_at_newer(const home::Item& queue);
  void widen(const home::Item& item, std::vector<ItemId> wholes);
  void begin_at(const home::Item& root);
  void walk();
  [[nodiscard]] bool has_enough() const;
  void read_page(const Entry& list);
  void take_page(const Entry& parent, const home::ItemsPage& page);
  /// Whether another version of it, or the film of which it is a part, was taken before.
  bool repeats_film(const home::Item& file);
  void take_file(home::Item file);
  void deliver(bool is_last);

  MediaSource& source_;
  PlayWish wish_;
  http::EventLoop* loop_;
  Reply<TrackBatch> reply_;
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
  Instant batch_due_;
};

}  // namespace hearth::media
