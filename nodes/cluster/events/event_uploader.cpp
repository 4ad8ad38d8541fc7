#include "nodes/cluster/events/event_uploader.hpp"

#include "actors/events/event_line.hpp"
#include "actors/events/event_object.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/gzip.hpp"

#include <chrono>
#include <tuple>
#include <utility>

namespace hearth::events {

namespace {

using Clock = std::chrono::steady_clock;

constexpr Millis expiry_period = std::chrono::hours(1);
/// So few in a round that a put does not wait long behind them.
constexpr std::size_t removals_per_round = 32;

/// Returns false for an object that is no batch of events, and leaves it.
Result<bool> remove_if_batch(store::ObjectStore& store, const std::string& key,
                             const store::Call& call) {
  if (!name_in(key)) {
    return false;
  }
  HEARTH_TRY(store.remove(key, call));
  return true;
}

}  // namespace

Result<std::size_t> remove_expired(store::ObjectStore& store, const std::string& first_day,
                                   std::size_t limit, const store::Call& call) {
  const auto first_kept = std::string(key_prefix) + first_day;
  std::size_t removed = 0;
  store::ListQuery query{std::string(key_prefix), {}, limit};
  do {
    HEARTH_TRY_VALUE(page, store.list(query, call));
    for (const auto& object : page.objects) {
      if (object.key >= first_kept || removed == limit) {
        return removed;
      }
      HEARTH_TRY_VALUE(was_batch, remove_if_batch(store, object.key, call));
      removed += was_batch ? 1 : 0;
    }
    query.cursor = page.next;
  } while (!query.cursor.empty());
  return removed;
}

EventUploader::EventUploader(std::shared_ptr<store::ObjectStore> store, Retention retention,
                             Ports ports)
    : store_(std::move(store)),
      retention_(std::move(retention)),
      ports_(std::move(ports)),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

void EventUploader::put(PutObject object) {
  const std::lock_guard lock(mutex_);
  waiting_ = std::move(object);
  changed_.notify_one();
}

void EventUploader::stop() {
  thread_ = {};
}

void EventUploader::run(const std::stop_token& stop) {
  const store::Call call{call_timeout, stop};
  // Expiry begins with the first put that succeeds, when the store is known to be there.
  std::optional<Clock::time_point> expiry_due;
  while (!stop.stop_requested()) {
    std::unique_lock lock(mutex_);
    changed_.wait_until(lock, stop, expiry_due.value_or(Clock::now() + expiry_period),
                        [this] { return waiting_.has_value(); });
    const auto object = std::exchange(waiting_, std::nullopt);
    lock.unlock();
    if (object) {
      const auto member = gzip(object->lines);
      const auto stored = member ? store_->put(object->key, member.value(), call) : member.error();
      if (stop.stop_requested()) {
        return;
      }
      if (stored && !expiry_due) {
        // A server that stops after this put has left its note. Each round tries again.
        std::ignore = retention_.note_in(*store_, call);
        expiry_due = Clock::now();
      }
      ports_.put_ended(stored);
    }
    if (expiry_due && Clock::now() >= *expiry_due) {
      const auto pause = expire(call);
      expiry_due = Clock::now() + pause;
    }
  }
}

Result<std::size_t> EventUploader::remove_some(const store::Call& call) const {
  HEARTH_TRY_VALUE(notes, retention_.note_in(*store_, call));
  const auto now = ports_.now();
  const auto kept = now ? retention_.in_force(notes, *now) : std::nullopt;
  if (!now || !kept) {
    return std::size_t{0};
  }
  return remove_expired(*store_, day_of(*now - *kept), removals_per_round, call);
}

Millis EventUploader::expire(const store::Call& call) const {
  const auto removed = remove_some(call);
  if (!removed && !call.stop.stop_requested()) {
    logs::warning("events.not_expired", "old events stay in the store for another hour",
                  {{"why", removed.error().detail}});
  }
  return removed && removed.value() == removals_per_round ? Millis{0} : expiry_period;
}

}  // namespace hearth::events
