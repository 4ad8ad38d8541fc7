#include "nodes/home/reach/lease_thread.hpp"

#include <algorithm>
#include <condition_variable>
#include <csignal>
#include <fcntl.h>
#include <mutex>
#include <unistd.h>
#include <utility>

namespace hearth::reach {
namespace {

constexpr std::chrono::seconds check_period{30};
constexpr std::chrono::seconds first_retry{5};
constexpr std::chrono::seconds last_retry{300};
constexpr std::chrono::milliseconds release_patience{400};

/// Before Linux 5.9 the thread goes on sharing the descriptors of the process.
void isolate_thread() {
  sigset_t all;  // miniupnpc sends without MSG_NOSIGNAL.
  ::sigfillset(&all);
  ::pthread_sigmask(SIG_BLOCK, &all, nullptr);
  if (::close_range(0, ~0U, CLOSE_RANGE_UNSHARE) == 0) {
    for (int standard = 0; standard <= STDERR_FILENO; ++standard) {
      ::open("/dev/null", O_RDWR | O_CLOEXEC);  // The end of the thread closes it.
    }
  }
}

}  // namespace

struct LeaseThread::Shared {
  void run(Lease& lease) {
    auto retry = first_retry;
    std::unique_lock lock(mutex);
    while (!is_stopping) {
      const bool moved = std::exchange(has_moved, false);
      lock.unlock();
      const auto fresh = lease.refresh(std::chrono::steady_clock::now(), moved);
      lock.lock();
      state = fresh;
      retry = moved || fresh.is_held() ? first_retry : retry;
      const auto pause =
          fresh.is_held() ? check_period : std::exchange(retry, std::min(2 * retry, last_retry));
      is_idle = true;
      changed.wait_for(lock, pause, [this] { return is_stopping || has_moved; });
      is_idle = is_stopping;
    }
    lock.unlock();
    lease.release();
    lock.lock();
    has_ended = true;
    changed.notify_all();
  }

  std::mutex mutex;
  std::condition_variable changed;
  LeaseState state;
  bool has_moved = false;
  bool is_idle = false;  ///< No refresh is under way.
  bool is_stopping = false;
  bool has_ended = false;
};

LeaseThread::LeaseThread(std::unique_ptr<Lease> lease)
    : shared_(std::make_shared<Shared>()), thread_([shared = shared_, lease = std::move(lease)] {
        isolate_thread();
        shared->run(*lease);
      }) {}

LeaseThread::~LeaseThread() {
  stop();
  std::unique_lock lock(shared_->mutex);
  const bool has_ended =
      (shared_->is_idle || shared_->state.is_held()) &&
      shared_->changed.wait_until(lock, give_up_at_, [this] { return shared_->has_ended; });
  lock.unlock();
  if (has_ended) {
    thread_.join();
  } else {
    thread_.detach();
  }
}

LeaseState LeaseThread::state() const {
  const std::lock_guard lock(shared_->mutex);
  return shared_->state;
}

void LeaseThread::on_moved() {
  const std::lock_guard lock(shared_->mutex);
  shared_->has_moved = true;
  shared_->changed.notify_all();
}

void LeaseThread::stop() {
  const std::lock_guard lock(shared_->mutex);
  if (!std::exchange(shared_->is_stopping, true)) {
    give_up_at_ = std::chrono::steady_clock::now() + release_patience;
    shared_->changed.notify_all();
  }
}

}  // namespace hearth::reach
