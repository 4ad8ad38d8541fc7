#include "nodes/home/dlna/home_list.hpp"

#include <algorithm>
#include <utility>

namespace hearth::dlna {

namespace {

constexpr Millis homes_refresh_age{2000};
constexpr Millis homes_stale_age{10'000};
/// How long a request waits for a new list before it makes do with a stale one.
constexpr Millis homes_stale_wait{400};

}  // namespace

Task<Homes> HomeList::get() {
  if (!homes_.empty() && http::EventLoop::now() - settled_at_ < homes_stale_age) {
    refresh(homes_refresh_age);
    co_return homes_;
  }
  if (waiting_.empty() && !homes_.empty()) {
    stale_timer_ = loop_.after(homes_stale_wait, [this] { release(homes_); });
  }
  refresh(Millis{0});
  const auto wait = [this](media::Reply<Homes> reply) { waiting_.push_back(std::move(reply)); };
  co_return co_await Task<Homes>::of_reply(wait);
}

void HomeList::refresh(Millis age_max) {
  const auto now = http::EventLoop::now();
  if (!is_asking_ && now - asked_at_ >= age_max) {
    is_asking_ = true;
    asked_at_ = now;
    tasks_.bind(media::with_deadline(loop_, media::homes_of(source_)))
        .then([this](const auto& answer) { take(answer); });
  }
}

void HomeList::take(const Result<client::HomesView>& answer) {
  is_asking_ = false;
  settled_at_ = http::EventLoop::now();
  if (answer || kind_of(answer.error().code) != ErrorKind::transient) {
    const auto before = std::exchange(homes_, answer ? answer.value().homes : Homes{});
    const auto same = [](const auto& left, const auto& right) {
      return left.home == right.home && left.name == right.name;
    };
    if (!std::equal(before.begin(), before.end(), homes_.begin(), homes_.end(), same)) {
      on_change_();
    }
  }
  for (const auto& each : homes_) {
    remember(each.home);
  }
  release(answer || !homes_.empty() ? Result<Homes>(homes_) : answer.error());
}

void HomeList::release(const Result<Homes>& outcome) {
  for (const auto& reply : std::exchange(waiting_, {})) {
    reply(outcome);
  }
}

Task<NodeId> HomeList::resolve(std::string tag) {
  if (!by_tag_.contains(tag)) {
    const auto homes = co_await get().result();
    if (!by_tag_.contains(tag)) {
      co_return homes ? Error{ErrorCode::home_unknown, {}} : homes.error();
    }
  }
  co_return by_tag_.at(tag);
}

}  // namespace hearth::dlna
