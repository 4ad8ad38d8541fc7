#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/dlna/object_tree.hpp"
#include "nodes/home/media/library.hpp"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace hearth::dlna {

/// HomeList remembers the source's homes, so that a request rarely waits for a directory.
class HomeList {
 public:
  HomeList(http::EventLoop& loop, media::MediaSource& source, std::function<void()> on_change)
      : loop_(loop), source_(source), on_change_(std::move(on_change)) {}

  /// Does not wait if the list is recent.
  Task<Homes> get();
  /// Asks the source in the background, if it was last asked more than `age_max` ago.
  void refresh(Millis age_max);
  void clear() { homes_.clear(); }
  [[nodiscard]] const Homes& known() const { return homes_; }

  /// Finds a home by its `home_tag`.
  Task<NodeId> resolve(std::string tag);
  /// Lets `resolve` find this home without asking.
  void remember(const NodeId& home) { by_tag_[home_tag(home)] = home; }

 private:
  void take(const Result<client::HomesView>& answer);
  void release(const Result<Homes>& outcome);

  http::EventLoop& loop_;
  media::MediaSource& source_;
  std::function<void()> on_change_;
  Homes homes_;
  std::map<std::string, NodeId> by_tag_;
  std::vector<media::Reply<Homes>> waiting_;
  Instant asked_at_;
  Instant settled_at_;  ///< When the source last answered or failed.
  bool is_asking_ = false;
  std::shared_ptr<void> stale_timer_;
  TaskScope tasks_;
};

}  // namespace hearth::dlna
