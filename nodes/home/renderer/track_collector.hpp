#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/media/media_source.hpp"
#include "nodes/home/renderer/track_wishes.hpp"

#include <deque>
#include <memory>
#include <string>
#include <vector>

namespace hearth::renderer {

struct PlayRequest {
  NodeId home = {};
  ItemId item = {};      ///< A file or any container, such as the view of the saved queue.
  bool resumes = false;  ///< Starts at the track and position that the home has saved.
  TrackWishes wishes = {};
};

struct TrackBatch {
  std::vector<home::Item> tracks = {};
  bool is_last = false;
  std::size_t index = 0;  ///< With `start`: where to begin. Only in the first batch.
  Millis start = {};
};

/// TrackCollector lists the files under an item, depth first, up to `home::playlist_items_max`.
/// Photos and the extras in a folder count only if there is no track or film, and the video of a
/// Live Photo never does. Dropping the collector cancels its work.
class TrackCollector final : public std::enable_shared_from_this<TrackCollector> {
 public:
  TrackCollector(http::EventLoop& loop, media::MediaSource& source, const PlayRequest& request)
      : loop_(loop), source_(source), request_(request) {}

  /// Replies with at least one track. For a large tree it replies early, so that playing can start.
  void first(media::Reply<TrackBatch> reply);
  /// Replies with further tracks. Call it after each batch that is not the last.
  void more(media::Reply<TrackBatch> reply);

 private:
  struct Entry {
    home::Item item;
    std::string cursor = {};
  };

  void walk();
  void on_page(const Entry& parent, const Result<home::ItemsPage>& page);
  void deliver(bool is_last);
  void find_resume_point();

  http::EventLoop& loop_;
  media::MediaSource& source_;
  PlayRequest request_;
  media::Reply<TrackBatch> reply_;
  home::Item root_;
  std::deque<Entry> unvisited_;
  TrackBatch batch_;
  std::vector<home::Item> spare_;  ///< Photos and extras.
  std::size_t delivered_ = 0;
  std::size_t pages_ = 0;
  Instant batch_due_;
};

}  // namespace hearth::renderer
