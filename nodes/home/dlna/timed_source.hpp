#pragma once

#include "nodes/common/http/event_loop.hpp"
#include "nodes/home/media/media_source.hpp"

#include <functional>
#include <memory>
#include <set>

namespace hearth::dlna {

/// It is valid only during the reply that gets it.
using BorrowedPage = const home::ItemsPage*;

/// TimedSource asks a `MediaSource` under `media::with_deadline`. It owns the callbacks, so none
/// runs or lives after it is destroyed. None runs from inside a call.
class TimedSource {
 public:
  TimedSource(http::EventLoop& loop, media::MediaSource& source) : loop_(loop), source_(source) {}

  void homes(media::Reply<client::HomesView> reply);
  /// For the questions that are answered with a page.
  void ask(const NodeId& home, const home::LibraryQuestion& question,
           media::Reply<BorrowedPage> reply);
  void show(const NodeId& home, const ItemId& item, media::Reply<home::Item> reply);
  void record(const NodeId& home, home::PersonalChange change, media::Reply<home::ItemsPage> reply);
  /// Runs `task` after `delay`, and after the other work that the loop has ready.
  void defer(std::function<void()> task, Millis delay = {});

 private:
  template <class Value>
  media::Reply<Value> guard(media::Reply<Value> reply);

  http::EventLoop& loop_;
  media::MediaSource& source_;
  std::set<std::shared_ptr<void>> waits_;
};

}  // namespace hearth::dlna
