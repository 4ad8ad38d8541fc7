#pragma once

#include "nodes/home/dlna/home_list.hpp"
#include "nodes/home/dlna/page_cache.hpp"

#include <cstdint>

namespace hearth::dlna {

/// LibraryAccess is what all parts of one server know about the libraries behind its source.
class LibraryAccess {
 public:
  LibraryAccess(http::EventLoop& loop, media::MediaSource& source);
  LibraryAccess(const LibraryAccess&) = delete;
  LibraryAccess& operator=(const LibraryAccess&) = delete;

  [[nodiscard]] http::EventLoop& loop() const { return loop_; }
  [[nodiscard]] media::Library of(const NodeId& home) const { return {source_, home}; }
  /// A task of any part of the server is bound to this before it is served or detached.
  [[nodiscard]] TaskScope& tasks() { return tasks_; }
  [[nodiscard]] HomeList& homes() { return homes_; }
  /// Using the cache keeps it warm for the next five minutes.
  [[nodiscard]] PageCache& cache();
  /// The SystemUpdateID. It starts at the Unix time, so that it differs after a restart.
  [[nodiscard]] std::uint32_t update_id() const { return update_id_; }

  /// Asks with the deadline, and not the cache.
  Task<home::Item> show(const NodeId& home, const ItemId& item) const;
  /// Ends when `update_id` reflects the homes that answer. It never fails.
  Task<> catch_up();
  /// Call it once a second. It polls the homes while the cache is in use or `is_watched`.
  void tick(bool is_watched);
  /// Forgets everything, and counts that as an update.
  void reset();

 private:
  http::EventLoop& loop_;
  media::MediaSource& source_;
  HomeList homes_;
  PageCache cache_;
  std::uint32_t update_id_;
  Instant warm_until_;
  TaskScope tasks_;
};

}  // namespace hearth::dlna
