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

void HomeList::get(const media::Reply<Homes>& reply) {
  if (!homes_.empty() && http::EventLoop::now() - settled_at_ < homes_stale_age) {
    reply(homes_);
    refresh(homes_refresh_age);
    return;
  }
  if (waiting_.empty() && !homes_.empty()) {
    source_.defer([this] { release(homes_); }, homes_stale_wait);
  }
  waiting_.push_back(reply);
  refresh(Millis{0});
}

void HomeList::refresh(Millis age_max) {
  const auto now = http::EventLoop::now();
  if (!is_asking_ && now - asked_at_ >= age_max) {
    is_asking_ = true;
    asked_at_ = now;
    source_.homes([this](const auto& answer) { take(answer); });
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

void HomeList::resolve(const std::string& tag, const media::Reply<NodeId>& reply) {
  if (by_tag_.contains(tag)) {
    reply(by_tag_.at(tag));
    return;
  }
  get([this, tag, reply](const Result<Homes>& homes) {
    if (by_tag_.contains(tag)) {
      reply(by_tag_.at(tag));
    } else if (!homes) {
      reply(homes.error());
    } else {
      reply(Error{ErrorCode::home_unknown, {}});
    }
  });
}

}  // namespace hearth::dlna
