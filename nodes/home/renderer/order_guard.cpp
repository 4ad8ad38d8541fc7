#include "nodes/home/renderer/order_guard.hpp"

#include "nodes/home/renderer/inspection.hpp"

#include <iterator>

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

Task<> OrderGuard::admit_start(std::size_t index) const {
  auto list = queue_.list();
  list.index = index;
  return admit(list, true);
}

Task<> OrderGuard::admit(const TrackList& list, bool starts) const {
  const Listener orderer{home_, sender().login};
  const Listener starter{home_, source_.listener().login};
  const auto& login = orderer.login;
  if (list.ids.empty() || login.id == starter.login.id || home::rights_of(login).is_owner()) {
    co_return {};
  }
  auto caused = entries_to_come(list);
  // Nothing is to come in a queue that somebody else has paused, until this order starts it.
  const bool runs =
      queue_.state() == PlayState::paused ? paused_by_ == login.id : queue_.is_loaded();
  for (const auto& id : runs || !starts ? entries_to_come(queue_.list()) : IdSet()) {
    caused.erase(id);
  }
  if (starts) {
    caused.insert(list.ids.at(list.index));
  }
  const auto by_sender = co_await inspect(source_, orderer, caused);
  // An entry that the starter does not see either, such as a deleted file, is merely skipped.
  const auto by_starter = co_await inspect(source_, starter, by_sender.hidden);
  co_return by_starter.hidden == by_sender.hidden ? Result<void>() : plays_hidden_entry();
}

}  // namespace hearth::renderer
