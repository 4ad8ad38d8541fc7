#pragma once

#include "actors/directory/avatar_port.hpp"
#include "nodes/common/store/object_store.hpp"

#include <atomic>
#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <stop_token>
#include <thread>
#include <vector>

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
  AvatarWorkers(const AvatarWorkers&) = delete;
  AvatarWorkers(AvatarWorkers&&) = delete;
  AvatarWorkers& operator=(const AvatarWorkers&) = delete;
  AvatarWorkers& operator=(AvatarWorkers&&) = delete;
  ~AvatarWorkers() = default;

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

  void run(const std::stop_token& stop);
  Result<void> carry_out(const Job& job, const std::stop_token& stop,
                         directory::AvatarStoreAnswer& answer);
  void log_outcome(const Result<void>& outcome);

  std::shared_ptr<store::ObjectStore> store_;
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::deque<Job> jobs_;
  std::atomic<ErrorCode> logged_ = ErrorCode::none;
  std::vector<std::jthread> threads_;  ///< Last, so that they end first.
};

}  // namespace hearth::cli
