#include "nodes/home/renderer/former_queues.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace hearth::renderer {

namespace {

/// This is enough for several phones that replace each other's queues.
constexpr std::size_t former_queues_max = 8;
/// Whoever brings a queue back after this time probably watches it themselves.
constexpr std::chrono::hours former_queue_life{1};

}  // namespace

void FormerQueues::note_order(const Listener& sender) {
  const auto& starter = source_.listener();
  const bool is_in_use = queue_.is_loaded() || queue_.state() == PlayState::paused ||
                         queue_.state() == PlayState::starting;
  if (!is_in_use || sender.login.id == starter.login.id) {
    return;
  }
  IdSet items(queue_.list().ids.begin(), queue_.list().ids.end());
  std::erase_if(queues_, [&](const Former& each) {
    return each.sender == sender.login.id && each.items == items;
  });
  queues_.push_front({sender.login.id, starter, std::move(items), http::EventLoop::now()});
  if (queues_.size() > former_queues_max) {
    queues_.pop_back();
  }
}

Task<Listener> FormerQueues::look_up(const PlayRequest& request) const {
  const auto sender = request.listener;
  const auto ids = request.order.ids.value_or(std::vector<ItemId>{});
  const IdSet items(ids.begin(), ids.end());
  const auto former = std::ranges::find_if(queues_, [&](const Former& each) {
    return each.sender == sender.login.id && std::ranges::includes(each.items, items) &&
           http::EventLoop::now() - each.ordered_at < former_queue_life;
  });
  if (ids.empty() || former == queues_.end()) {
    co_return sender;
  }
  const auto starter = former->starter;
  const Listener as_sender{request.wish.home, sender.login};
  const Listener as_starter{request.wish.home, starter.login};
  const IdSet first{ids.at(request.order.index.value_or(0))};
  // The queue will play in the starter's scope, which must not show the sender anything more.
  const auto checked = home::rights_of(sender.login).is_owner() ? IdSet() : items;
  const auto by_sender = co_await inspect(source_, as_sender, checked).result();
  const auto by_starter = co_await inspect(source_, as_starter, first).result();
  const auto sees_all = [](const Result<Inspection>& seen) {
    return seen && seen.value().hidden.empty();
  };
  co_return sees_all(by_sender) && sees_all(by_starter) ? starter : sender;
}

}  // namespace hearth::renderer
