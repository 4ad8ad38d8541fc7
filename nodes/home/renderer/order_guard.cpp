#include "nodes/home/renderer/order_guard.hpp"

#include "nodes/home/renderer/inspection.hpp"

#include <iterator>
#include <utility>

namespace hearth::renderer {

namespace {

/// The entries that play after the current one if nobody gives an order.
IdSet entries_to_come(const TrackList& list) {
  if (list.ids.empty()) {
    return {};
  }
  const auto current = std::next(list.ids.begin(), static_cast<std::ptrdiff_t>(list.index));
  if (list.repeat == Repeat::one) {
    return {*current};
  }
  return {list.repeat == Repeat::all ? list.ids.begin() : std::next(current), list.ids.end()};
}

Error plays_hidden_entry() {
  return {ErrorCode::not_allowed,
          "this would play something outside your folders: play something of your own instead"};
}

}  // namespace

void OrderGuard::admit_start(std::size_t index, const Done& done, std::function<void()> go_on) {
  auto list = queue_.list();
  list.index = index;
  admit(list, true, done, std::move(go_on));
}

void OrderGuard::admit(const TrackList& list, bool starts, const Done& done,
                       std::function<void()> go_on) {
  const auto& login = sender().login;
  const auto& starter = source_.listener().login;
  if (list.ids.empty() || login.id == starter.id || home::rights_of(login).is_owner()) {
    go_on();
    return;
  }
  const auto by_sender = std::make_shared<Inspection>(source_, home_, login);
  by_sender->unasked = entries_to_come(list);
  // Nothing is to come in a queue that somebody else has paused, until this order starts it.
  const bool runs =
      queue_.state() == PlayState::paused ? paused_by_ == login.id : queue_.is_loaded();
  for (const auto& id : runs || !starts ? entries_to_come(queue_.list()) : IdSet()) {
    by_sender->unasked.erase(id);
  }
  if (starts) {
    by_sender->unasked.insert(list.ids.at(list.index));
  }
  // An entry that the starter does not see either, such as a deleted file, is merely skipped.
  const auto by_starter = std::make_shared<Inspection>(source_, home_, starter);
  by_sender->done = [by_starter, done, go_on = std::move(go_on), alive = std::weak_ptr(sender_)](
                        const Inspection& senders, const Result<void>& asked) {
    by_starter->unasked = asked ? senders.hidden : IdSet();
    by_starter->done = [done, go_on, alive, asked, hidden = senders.hidden](
                           const Inspection& starters, const Result<void>& outcome) {
      if (alive.expired()) {
        return;  // The player's screen has ended.
      }
      if (!asked) {
        done(asked);
      } else if (!outcome) {
        done(outcome);
      } else if (starters.hidden == hidden) {
        go_on();
      } else {
        done(plays_hidden_entry());
      }
    };
    by_starter->run();
  };
  by_sender->run();
}

}  // namespace hearth::renderer
