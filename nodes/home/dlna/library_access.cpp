#include "nodes/home/dlna/library_access.hpp"

#include <chrono>
#include <ctime>
#include <tuple>
#include <utility>
#include <vector>

namespace hearth::dlna {

LibraryAccess::LibraryAccess(http::EventLoop& loop, media::MediaSource& source)
    : loop_(loop),
      source_(source),
      homes_(loop, source,
             [this] {
               ++update_id_;
               cache_.clear();
             }),
      cache_(loop, source, [this] { ++update_id_; }),
      update_id_(static_cast<std::uint32_t>(std::time(nullptr))) {}

PageCache& LibraryAccess::cache() {
  warm_until_ = http::EventLoop::now() + std::chrono::minutes(5);
  return cache_;
}

Task<home::Item> LibraryAccess::show(const NodeId& home, const ItemId& item) const {
  return media::with_deadline(loop_, of(home).show(item));
}

Task<> LibraryAccess::catch_up() {
  const auto homes = co_await homes_.get().result();
  std::vector<Task<Window>> reads;
  for (const auto& each : homes ? homes.value() : Homes()) {
    reads.push_back(cache().read({each.home}, {}));
  }
  for (auto& read : reads) {
    std::ignore = co_await std::move(read).result();
  }
  co_return {};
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
