#pragma once

#include "nodes/http/event_loop.hpp"
#include "nodes/media/media_source.hpp"

#include <functional>
#include <memory>
#include <set>

namespace hearth::dlna {

/// TimedSource asks a `MediaSource` with a deadline, because TVs give up after a few seconds. It
/// owns the callbacks, so none runs or lives after it is destroyed. None runs from inside a call.
class TimedSource {
 public:
  static constexpr Millis deadline{2400};

  TimedSource(http::EventLoop& loop, media::MediaSource& source) : loop_(loop), source_(source) {}

  void homes(media::Reply<client::HomesView> reply);
  /// For the questions that are answered with a page.
  void ask(const NodeId& home, const home::LibraryQuestion& question,
           media::Reply<home::ItemsPage> reply);
  void show(const NodeId& home, const ItemId& item, media::Reply<home::Item> reply);
  void record(const NodeId& home, home::ChangePersonal change, media::Reply<home::ItemsPage> reply);
  /// Runs `task` after `delay`, and after the other work that the loop has ready.
  void defer(std::function<void()> task, Millis delay = {});

 private:
  template <class Value>
  media::Reply<Value> guard(media::Reply<Value> reply, Millis patience = deadline);

  http::EventLoop& loop_;
  media::MediaSource& source_;
  std::set<std::shared_ptr<void>> waits_;
};

}  // namespace hearth::dlna
