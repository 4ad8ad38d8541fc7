#pragma once

#include "nodes/home/dlna/object_tree.hpp"
#include "nodes/home/dlna/timed_source.hpp"

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace hearth::dlna {

/// HomeList remembers the source's homes, so that a request rarely waits for a directory.
class HomeList {
 public:
  HomeList(TimedSource& source, std::function<void()> on_change)
      : source_(source), on_change_(std::move(on_change)) {}

  /// Replies from inside the call if the list is recent.
  void get(const media::Reply<Homes>& reply);
  /// Asks the source in the background, if it was last asked more than `age_max` ago.
  void refresh(Millis age_max);
  void clear() { homes_.clear(); }
  [[nodiscard]] const Homes& known() const { return homes_; }

  /// Finds a home by its `home_tag`. It may reply from inside the call.
  void resolve(const std::string& tag, const media::Reply<NodeId>& reply);
  /// Lets `resolve` find this home without asking.
  void remember(const NodeId& home) { by_tag_[home_tag(home)] = home; }

 private:
  void take(const Result<client::HomesView>& answer);
  void release(const Result<Homes>& outcome);

  TimedSource& source_;
  std::function<void()> on_change_;
  Homes homes_;
  std::map<std::string, NodeId> by_tag_;
  std::vector<media::Reply<Homes>> waiting_;
  Instant asked_at_;
  Instant settled_at_;  ///< When the source last answered or failed.
  bool is_asking_ = false;
};

}  // namespace hearth::dlna
