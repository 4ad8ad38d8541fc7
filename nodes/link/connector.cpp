#include "nodes/link/connector.hpp"

#include "nodes/link/connection_race.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <mutex>
#include <poll.h>
#include <set>
#include <sys/eventfd.h>
#include <thread>
#include <utility>

namespace hearth {

class Connector::Impl {
 public:
  Impl(Resolver::LookUp look_up, const SocketAddress& source)
      : source_(source), resolver_(std::move(look_up)) {}

  Job connect(const std::vector<seal::Endpoint>& endpoints, Done done,
              std::optional<std::uint32_t> rotation) {
    const std::lock_guard lock(mutex_);
    const auto job = ++last_job_;
    if (stopped_) {
      return job;
    }
    Pending pending{{endpoints.size(), rotation, now(), source_}, std::move(done), {}};
    for (std::size_t i = 0; i < endpoints.size(); ++i) {
      if (const auto address = numeric_address(endpoints[i])) {
        pending.race.resolved(i, {*address});
      } else {
        pending.lookups.push_back(resolve(job, i, endpoints[i]));
      }
    }
    pending_.emplace(job, std::move(pending));
    if (!thread_.joinable()) {
      thread_ = std::thread([this] { run(); });
    }
    wake();
    return job;
  }

  void forget(Job job) {
    Done dropped;  // Destroyed after the lock is released.
    const std::lock_guard lock(mutex_);
    if (const auto found = pending_.find(job); found != pending_.end()) {
      dropped.swap(found->second.done);
      wake();
    }
  }

  void stop() {
    resolver_.stop();
    std::map<Job, Pending> dropped;
    std::unique_lock lock(mutex_);
    stopped_ = true;
    dropped.swap(pending_);
    auto thread = std::move(thread_);
    lock.unlock();
    wake();
    if (thread.joinable()) {
      thread.join();
    }
  }

 private:
  struct Pending {
    ConnectionRace race;
    Done done;  ///< Empty once forgotten. The thread that polls the sockets closes them.
    std::vector<Resolver::Job> lookups;
  };
  struct Resolved {
    Job job = 0;
    std::size_t position = 0;
    std::vector<SocketAddress> addresses;
  };

  static Instant now() { return std::chrono::steady_clock::now(); }
  void wake() const { ::eventfd_write(wake_.get(), 1); }

  Resolver::Job resolve(Job job, std::size_t position, const seal::Endpoint& endpoint) {
    return resolver_.resolve(endpoint, [this, job, position](std::vector<SocketAddress> addresses) {
      const std::lock_guard lock(resolved_mutex_);
      resolved_.push_back({job, position, std::move(addresses)});
      wake();
    });
  }

  void run() {
    std::set<int> ready;
    std::unique_lock lock(mutex_);
    while (!stopped_) {
      take_resolved();
      for (auto each = pending_.begin(); each != pending_.end();) {
        each = settle(each->second, ready) ? pending_.erase(each) : std::next(each);
      }
      ready = wait(lock);
    }
  }

  void take_resolved() {
    const std::lock_guard lock(resolved_mutex_);
    for (const auto& name : std::exchange(resolved_, {})) {
      if (const auto found = pending_.find(name.job); found != pending_.end()) {
        found->second.race.resolved(name.position, name.addresses);
      }
    }
  }

  /// Returns whether the job is over.
  bool settle(Pending& pending, const std::set<int>& ready) {
    if (pending.done) {
      auto socket = pending.race.advance(ready, now());
      if (!socket && !pending.race.has_failed()) {
        return false;
      }
      pending.done(std::move(socket));
    }
    for (const auto lookup : pending.lookups) {
      resolver_.forget(lookup);
    }
    return true;
  }

  /// Releases `lock` until there is work, and returns the descriptors that are ready.
  std::set<int> wait(std::unique_lock<std::mutex>& lock) {
    // A process that had no descriptor left for `wake_` looks for work periodically.
    auto until = now() + (wake_ ? Millis{std::chrono::hours{1}} : Millis{10});
    std::vector<pollfd> sockets{{wake_.get(), POLLIN, 0}};
    for (const auto& [job, pending] : pending_) {
      pending.race.watch(sockets);
      until = std::min(until, pending.race.next_start());
    }
    lock.unlock();
    const auto left = std::max(std::chrono::ceil<Millis>(until - now()), Millis{0});
    ::poll(sockets.data(), sockets.size(), static_cast<int>(left.count()));
    eventfd_t wakes = 0;
    ::eventfd_read(wake_.get(), &wakes);
    lock.lock();
    std::set<int> ready;
    for (const auto& socket : sockets) {
      if (socket.revents != 0) {
        ready.insert(socket.fd);
      }
    }
    return ready;
  }

  const SocketAddress source_;
  UniqueFd wake_{::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC)};
  // Lock order: `mutex_`, the resolver's own, `resolved_mutex_`.
  std::mutex mutex_;
  std::map<Job, Pending> pending_;
  Job last_job_ = 0;
  bool stopped_ = false;
  std::thread thread_;
  std::mutex resolved_mutex_;
  std::vector<Resolved> resolved_;
  Resolver resolver_;
};

Connector::Connector(Resolver::LookUp look_up, const SocketAddress& source)
    : impl_(std::make_unique<Impl>(std::move(look_up), source)) {}

Connector::~Connector() {
  stop();
}

Connector::Job Connector::connect(const std::vector<seal::Endpoint>& endpoints, Done done,
                                  std::optional<std::uint32_t> rotation) {
  return impl_->connect(endpoints, std::move(done), rotation);
}

void Connector::forget(Job job) {
  impl_->forget(job);
}

void Connector::stop() {
  impl_->stop();
}

}  // namespace hearth
