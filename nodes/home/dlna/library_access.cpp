#include "nodes/home/dlna/library_access.hpp"

#include <chrono>
#include <cstddef>
#include <ctime>
#include <memory>

namespace hearth::dlna {

LibraryAccess::LibraryAccess(http::EventLoop& loop, media::MediaSource& source)
    : source_(loop, source),
      homes_(source_,
             [this] {
               ++update_id_;
               cache_.clear();
             }),
      cache_(source_, [this] { ++update_id_; }),
      update_id_(static_cast<std::uint32_t>(std::time(nullptr))) {}

PageCache& LibraryAccess::cache() {
  warm_until_ = http::EventLoop::now() + std::chrono::minutes(5);
  return cache_;
}

void LibraryAccess::catch_up(const std::function<void()>& done) {
  homes_.get([this, done](const Result<Homes>& homes) {
    if (!homes || homes.value().empty()) {
      done();
      return;
    }
    const auto open = std::make_shared<std::size_t>(homes.value().size());
    const auto count_down = [open, done](const auto&) {
      if (--*open == 0) {
        done();
      }
    };
    for (const auto& each : homes.value()) {
      cache().read({each.home}, {}, count_down);
    }
  });
}

void LibraryAccess::tick(bool is_watched) {
  const bool is_warm = http::EventLoop::now() < warm_until_;
  if (!is_warm) {
    cache_.clear();
  }
  if (is_warm || is_watched) {
    homes_.refresh(std::chrono::seconds(is_warm ? 8 : 60));
    for (const auto& each : homes_.known()) {
      if (each.online) {
        cache_.poll(each.home);
      }
    }
  }
}

void LibraryAccess::reset() {
  ++update_id_;
  homes_.clear();
  cache_.clear();
}

}  // namespace hearth::dlna
