#include "nodes/common/link/data_pool.hpp"

#include "actors/link/data_pool_machine.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/link/connector.hpp"
#include "nodes/common/link/data_socket.hpp"
#include "nodes/common/support/monitoring/metrics.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <deque>
#include <fcntl.h>
#include <map>
#include <mutex>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <thread>
#include <utility>
#include <vector>

namespace hearth {
namespace {

constexpr link::DataId wake_id = 0;

}  // namespace

class DataPool::Impl {
 public:
  Impl(Role role, const SocketAddress& source)
      : machine_({role, seal::random_u64()}, [this](link::DataId id) { return is_delivered(id); }),
        connector_(look_up, source) {}

  void want(link::ParkingWish wish) {
    const std::lock_guard lock(mutex_);
    if (!stopped_) {
      perform(machine_.want(std::move(wish), now()));
    }
  }

  Job open(link::DataRequest request, Done done) {
    const std::lock_guard lock(mutex_);
    const auto job = ++last_job_;
    if (!stopped_) {
      waiting_.emplace(job, std::move(done));
      perform(machine_.open(job, std::move(request), now()));
    }
    return job;
  }

  void forget(Job job) {
    decltype(waiting_)::node_type dropped;  // Destroyed after the lock is released.
    const std::lock_guard lock(mutex_);
    dropped = waiting_.extract(job);
    if (!stopped_) {
      perform(machine_.forget(job, now()));
    }
  }

  void stop() {
    decltype(waiting_) dropped;
    std::unique_lock lock(mutex_);
    stopped_ = true;
    dropped.swap(waiting_);
    auto thread = std::move(thread_);
    lock.unlock();
    connector_.stop();
    wake();
    if (thread.joinable()) {
      thread.join();
    }
    lock.lock();
    sockets_.clear();
  }

  [[nodiscard]] link::PoolCounts counts() const {
    const std::lock_guard lock(mutex_);
    return machine_.counts();
  }

 private:
  struct Socket {
    UniqueFd fd;  ///< None while it is dialled.
    Connector::Job dial = 0;
    std::uint64_t last_send_at = 0;  ///< As `SendProgress` counts.
    bool is_watched = false;         ///< `fd` is a duplicate of a stream's.
  };

  static Instant now() { return std::chrono::steady_clock::now(); }
  void wake() const { ::eventfd_write(wake_.get(), 1); }

  [[nodiscard]] bool is_delivered(link::DataId id) const {
    const auto socket = sockets_.find(id);
    const auto progress =
        socket == sockets_.end() ? std::nullopt : send_progress(socket->second.fd.get());
    return !progress || progress->acknowledged > socket->second.last_send_at;
  }

  // ---- effects ----

  void perform(link::PoolEffects effects) {
    while (!effects.empty() || !failed_.empty()) {
      for (auto& effect : std::exchange(effects, {})) {
        std::visit([this](auto& each) { this->carry_out(each); }, effect);
      }
      if (!failed_.empty()) {
        effects = machine_.closed(failed_.front(), now());
        failed_.pop_front();
      }
    }
    const auto due = machine_.next_tick();
    if (due && !thread_.joinable()) {
      thread_ = std::thread([this] { run(); });
    } else if (due && *due < sleeps_until_) {
      sleeps_until_ = *due;
      wake();
    }
  }

  void carry_out(const link::DialData& order) {
    sockets_[order.id].dial =
        connector_.connect(order.endpoints, [this, id = order.id](UniqueFd fd) {
          const std::lock_guard lock(dialled_mutex_);
          dialled_.emplace_back(id, std::move(fd));
          wake();
        });
  }

  void carry_out(const link::SendData& order) {
    auto& socket = sockets_.at(order.id);
    socket.last_send_at = send_progress(socket.fd.get()).value_or(SendProgress{}).written;
    if (::send(socket.fd.get(), order.bytes.data(), order.bytes.size(),
               MSG_NOSIGNAL | MSG_DONTWAIT) != static_cast<ssize_t>(order.bytes.size())) {
      failed_.push_back(order.id);
    }
  }

  void carry_out(const link::CloseData& order) {
    const auto entry = sockets_.extract(order.id);
    if (entry.empty()) {
      return;
    }
    const auto& socket = entry.mapped();
    if (!socket.fd) {
      return connector_.forget(socket.dial);
    }
    watch(EPOLL_CTL_DEL, socket.fd.get(), order.id, 0);
    if (order.abort) {
      reset_when_closed(socket.fd.get());
    }
    if (order.abort && socket.is_watched) {
      ::shutdown(socket.fd.get(), SHUT_RDWR);
    }
  }

  void carry_out(const link::HandOverData& order) {
    UniqueFd given;
    if (auto entry = sockets_.extract(order.id)) {
      auto& socket = entry.mapped();
      const int fd = socket.fd.get();
      tune_for_stream(fd);
      given = UniqueFd(order.is_watched ? ::fcntl(fd, F_DUPFD_CLOEXEC, 0) : -1);
      socket.is_watched = static_cast<bool>(given);
      // Without any event asked for, epoll still reports a reset.
      watch(socket.is_watched ? EPOLL_CTL_MOD : EPOLL_CTL_DEL, fd, order.id, 0);
      if (socket.is_watched) {
        sockets_.insert(std::move(entry));
      } else {
        given = std::move(socket.fd);
      }
    }
    answer(order.job,
           OpenedData{std::move(given), order.round_trip, order.was_parked, order.ordered_at});
  }

  void carry_out(const link::FailData& order) { answer(order.job, order.error); }

  void answer(Job job, Result<OpenedData> result) {
    if (const auto done = waiting_.extract(job)) {
      done.mapped()(std::move(result));
    }
  }

  // ---- the thread ----

  bool watch(int operation, int fd, link::DataId id, std::uint32_t events) const {
    epoll_event event{.events = events, .data = {.u64 = id}};
    return ::epoll_ctl(epoll_.get(), operation, fd, &event) == 0;
  }

  void run() {
    const bool can_wake = watch(EPOLL_CTL_ADD, wake_.get(), wake_id, EPOLLIN);
    const Millis sleep_most = can_wake ? Millis{std::chrono::hours{1}} : Millis{10};
    std::array<epoll_event, 64> events{};
    std::unique_lock lock(mutex_);
    while (!stopped_) {
      take_dialled();
      if (const auto due = machine_.next_tick(); due && *due <= now()) {
        perform(machine_.tick(now()));
      }
      sleeps_until_ = std::min(machine_.next_tick().value_or(Instant::max()), now() + sleep_most);
      const auto left = std::max(std::chrono::ceil<Millis>(sleeps_until_ - now()), Millis{0});
      lock.unlock();
      const int ready = epoll_ ? ::epoll_wait(epoll_.get(), events.data(), events.size(),
                                              static_cast<int>(left.count()))
                               : ::poll(nullptr, 0, static_cast<int>(left.count()));
      lock.lock();
      sleeps_until_ = Instant::min();
      for (int i = 0; i < ready && !stopped_; ++i) {
        take_event(events.at(static_cast<std::size_t>(i)).data.u64);
      }
    }
  }

  void take_dialled() {
    std::unique_lock lock(dialled_mutex_);
    auto dialled = std::exchange(dialled_, {});
    lock.unlock();
    for (auto& [id, fd] : dialled) {
      const auto socket = sockets_.find(id);
      if (socket == sockets_.end()) {
        continue;
      }
      if (!fd || !watch(EPOLL_CTL_ADD, fd.get(), id, EPOLLIN)) {
        perform(machine_.closed(id, now()));
        continue;
      }
      tune_for_parking(fd.get());
      socket->second.fd = std::move(fd);
      perform(machine_.connected(id, now()));
    }
  }

  void take_event(link::DataId id) {
    if (id == wake_id) {
      eventfd_t wakes = 0;
      ::eventfd_read(wake_.get(), &wakes);
      return;
    }
    const auto socket = sockets_.find(id);
    if (socket == sockets_.end()) {
      return;
    }
    std::array<std::uint8_t, link::data_handshake_bytes> buffer{};
    const auto room = std::min(buffer.size(), machine_.wants(id));
    const auto got = room == 0 ? 0 : ::recv(socket->second.fd.get(), buffer.data(), room, 0);
    if (got > 0) {
      perform(machine_.bytes(id, BytesView(buffer).first(static_cast<std::size_t>(got)), now()));
    } else if (got == 0 || (errno != EAGAIN && errno != EINTR)) {
      perform(machine_.closed(id, now()));
    }
  }

  UniqueFd epoll_{::epoll_create1(EPOLL_CLOEXEC)};
  UniqueFd wake_{::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC)};
  // Lock order: `mutex_`, the connector's own, `dialled_mutex_`.
  mutable std::mutex mutex_;
  link::DataPoolMachine machine_;
  std::map<link::DataId, Socket> sockets_;
  std::map<Job, Done> waiting_;
  std::deque<link::DataId> failed_;  ///< Not yet reported to the machine.
  Job last_job_ = 0;
  Instant sleeps_until_ = Instant::min();
  bool stopped_ = false;
  std::thread thread_;
  std::mutex dialled_mutex_;
  std::vector<std::pair<link::DataId, UniqueFd>> dialled_;
  Connector connector_;
};

DataPool::DataPool(Role role, const SocketAddress& source)
    : impl_(std::make_unique<Impl>(role, source)) {}

DataPool::~DataPool() {
  stop();
}

void DataPool::want(link::ParkingWish wish) {
  impl_->want(std::move(wish));
}

DataPool::Job DataPool::open(link::DataRequest request, Done done) {
  return impl_->open(std::move(request), std::move(done));
}

void DataPool::forget(Job job) {
  impl_->forget(job);
}

void DataPool::stop() {
  impl_->stop();
}

link::PoolCounts DataPool::counts() const {
  return impl_->counts();
}

void show_parking(Metrics& metrics, const link::PoolCounts& counts) {
  metrics.set_gauge("hearth_parked_connections", {}, static_cast<double>(counts.parked));
  metrics.set_counter("hearth_parked_hits_total", {}, static_cast<double>(counts.hits));
  metrics.set_counter("hearth_parked_misses_total", {}, static_cast<double>(counts.misses));
  metrics.set_counter("hearth_parked_dead_total", {}, static_cast<double>(counts.dead));
}

}  // namespace hearth
