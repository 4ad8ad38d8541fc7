#pragma once

#include "actors/events/spool_machine.hpp"
#include "nodes/cluster/events/retention.hpp"
#include "nodes/common/store/object_store.hpp"

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>

namespace hearth::events {

/// Removes up to `limit` event objects of the days before `first_day`, oldest first, whichever
/// server wrote them. Returns how many. Errors: those of the store.
[[nodiscard]] Result<std::size_t> remove_expired(store::ObjectStore& store,
                                                 const std::string& first_day, std::size_t limit,
                                                 const store::Call& call);

/// EventUploader makes every store call of the event dump, on a thread of its own. Between puts it
/// removes what has expired.
class EventUploader final {
 public:
  static constexpr Millis call_timeout{20'000};

  /// Both are called on the uploader's thread.
  struct Ports {
    std::function<void(const Result<void>&)> put_ended;
    /// Nothing if the clock cannot be trusted.
    std::function<std::optional<WallTime>()> now;
  };

  EventUploader(std::shared_ptr<store::ObjectStore> store, Retention retention, Ports ports);

  /// Any thread; returns at once. Precondition: the put before has ended.
  void put(PutObject object);
  /// Cancels the call that is under way. No port is called afterwards.
  void stop();

 private:
  void run(const std::stop_token& stop);
  /// Returns the pause until the next round.
  Millis expire(const store::Call& call) const;
  /// Returns how many objects it has removed.
  [[nodiscard]] Result<std::size_t> remove_some(const store::Call& call) const;

  std::shared_ptr<store::ObjectStore> store_;
  Retention retention_;
  Ports ports_;
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::optional<PutObject> waiting_;
  std::jthread thread_;
};

}  // namespace hearth::events
