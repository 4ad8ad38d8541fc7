#pragma once

#include "actors/directory/avatar_port.hpp"
#include "nodes/common/store/object_store.hpp"
#include "nodes/common/support/program/worker_queue.hpp"

#include <atomic>
#include <functional>
#include <memory>
#include <stop_token>

namespace hearth::cli {

/// AvatarWorkers does a directory's work on the store, on threads beside those of the actors.
/// The avatar machine bounds how many requests wait.
class AvatarWorkers final {
 public:
  using Done = std::function<void(directory::AvatarStoreAnswer)>;

  /// Of a put or get, from the moment it is asked for. A device waits 2.3 s for its answer.
  static constexpr Millis request_timeout{2'000};
  static constexpr std::size_t thread_count = 4;

  explicit AvatarWorkers(std::shared_ptr<store::ObjectStore> store);

  /// Valid as long as this object.
  [[nodiscard]] directory::AvatarPort port();
  /// Cancels what is under way. No answer is given after it has returned.
  void stop();

 private:
  struct Job {
    directory::AvatarStoreRequest request;
    Done done;
    Instant asked;
  };

  void run(const Job& job, const std::stop_token& stop);
  Result<void> carry_out(const Job& job, const std::stop_token& stop,
                         directory::AvatarStoreAnswer& answer);
  void log_outcome(const Result<void>& outcome);

  std::shared_ptr<store::ObjectStore> store_;
  std::atomic<ErrorCode> logged_ = ErrorCode::none;
  WorkerQueue<Job> queue_;  ///< Last, so that its threads end first.
};

}  // namespace hearth::cli
