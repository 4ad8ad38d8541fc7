#include "nodes/home/scan/scanner.hpp"

#include "messages/base/check.hpp"
#include "nodes/common/support/program/blocking_pool.hpp"
#include "nodes/home/scan/folder_scanner.hpp"
#include "nodes/home/scan/scan_report.hpp"

#include <algorithm>
#include <iterator>
#include <limits>
#include <poll.h>
#include <sys/eventfd.h>
#include <thread>
#include <utility>

namespace hearth::home {

namespace {

constexpr Millis thread_end_patience{200};
constexpr Millis bar_period{100};
constexpr Millis monitor_period{1000};
/// A thread that works and is silent for so long probably waits for a disk.
constexpr Millis blocked_after{2000};
/// A thread that is silent for so long, although no drive hangs as a whole, is no longer awaited.
constexpr Millis stalled_after{30'000};

void wake_folder(const FolderMailbox& mailbox) {
  static_cast<void>(::eventfd_write(mailbox.wake.get(), 1));
}

/// The order of these checks matters. A thread ends its rest before it reads an event, and updates
/// `has_work` before it rests again, so every change shows in at least one of them.
bool is_busy(const FolderMailbox& mailbox) {
  pollfd events{mailbox.watch, POLLIN, 0};
  return ::poll(&events, 1, 0) != 0 || !mailbox.is_resting || mailbox.has_work;
}

}  // namespace

class Scanner::Threads final {
 public:
  Threads(ScannerOptions options, Output output) {
    hub_->options = std::move(options);
    hub_->output = std::move(output);
    monitor_ = std::thread([this] { monitor(); });
  }
  Threads(const Threads&) = delete;
  Threads& operator=(const Threads&) = delete;

  ~Threads() {
    std::unique_lock lock(hub_->mutex);
    is_stopping_ = true;
    hub_->output = nullptr;
    for (const auto& [folder, mailbox] : hub_->folders) {
      mailbox->is_stopped = true;
      wake_folder(*mailbox);
    }
    hub_->changed.notify_all();
    lock.unlock();
    followers_.retire(std::chrono::steady_clock::now() + thread_end_patience);
    monitor_.join();
  }

  void start(StartScan order) {
    const std::lock_guard lock(hub_->mutex);
    auto& mailbox = hub_->folders[order.scope.folder];
    if (!mailbox) {
      mailbox = follow(order.scope.folder, {});
    }
    mailbox->run = order.run;
    mailbox->order = std::move(order);
    mailbox->has_order = true;
    mailbox->has_work = true;
    mailbox->phase = ScanPhase::walking;
    wake_folder(*mailbox);
  }

  void resume(ContinueScan order) {
    const std::lock_guard lock(hub_->mutex);
    for (const auto& [folder, mailbox] : hub_->folders) {
      if (mailbox->run == order.run) {
        mailbox->resumed_run = order.run;
        wake_folder(*mailbox);
      }
    }
  }

  void forget(const std::string& folder) {
    const std::lock_guard lock(hub_->mutex);
    if (const auto removed = hub_->folders.extract(folder)) {
      removed.mapped()->is_stopped = true;
      wake_folder(*removed.mapped());
    }
    hub_->options.drives.forget(folder);
  }

  void note_use() { hub_->uses.fetch_add(1, std::memory_order_relaxed); }

  [[nodiscard]] bool has_work() const {
    const std::lock_guard lock(hub_->mutex);
    return std::ranges::any_of(hub_->folders,
                               [](const auto& entry) { return is_busy(*entry.second); });
  }

  [[nodiscard]] std::vector<int> worker_pids() const {
    const std::lock_guard lock(hub_->mutex);
    std::vector<int> alive;
    for (const auto& [folder, mailbox] : hub_->folders) {
      std::ranges::copy_if(mailbox->worker_pids, std::back_inserter(alive),
                           [](int pid) { return pid > 0; });
    }
    return alive;
  }

 private:
  std::shared_ptr<FolderMailbox> follow(const std::string& folder, PathSet hung) {
    auto mailbox = std::make_shared<FolderMailbox>();
    mailbox->wake = UniqueFd(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK));
    mailbox->hung = std::move(hung);
    hub_->options.drives.add(folder, {});
    const bool has_thread = followers_.post([hub = hub_, mailbox, folder](std::any& /*kept*/) {
      follow_folder(folder, *hub, *mailbox);
    });
    HEARTH_CHECK(has_thread);
    return mailbox;
  }

  void check_folder(const std::string& folder, std::shared_ptr<FolderMailbox>& mailbox,
                    Millis elapsed) {
    const bool is_alive = mailbox->is_alive.exchange(false) || mailbox->is_resting;
    mailbox->silence = is_alive ? Millis{0} : mailbox->silence + elapsed;
    const auto hung =
        hub_->options.drives.check(folder, elapsed, mailbox->silence >= blocked_after);
    const bool is_stalled = mailbox->silence >= stalled_after;
    if (hung != mailbox->hung) {
      mailbox->is_stopped = true;
      wake_folder(*mailbox);
      mailbox = follow(folder, hung);
      hub_->output(FolderStalled{folder, false, hung});
    } else if (std::exchange(mailbox->is_stalled, is_stalled) != is_stalled) {
      hub_->output(FolderStalled{folder, is_stalled, hung});
    }
  }

  /// Counts its own ticks rather than time, so that a suspend does not look like a hung disk.
  void monitor() {
    const auto period = hub_->options.progress_bar ? bar_period : monitor_period;
    std::unique_lock lock(hub_->mutex);
    while (!hub_->changed.wait_for(lock, period, [this] { return is_stopping_; })) {
      ScanProgress sum;
      for (auto& [folder, mailbox] : hub_->folders) {
        check_folder(folder, mailbox, period);
        sum.done += mailbox->progress.done;
        sum.total += mailbox->progress.total;
      }
      if (hub_->options.progress_bar && sum.done < sum.total) {
        lock.unlock();  // A paused terminal must not block the home.
        draw_scan_bar(sum.done, sum.total, false);
        lock.lock();
      }
    }
  }

  const std::shared_ptr<ScanHub> hub_ = std::make_shared<ScanHub>();
  /// It has no limit, because a folder must get a new thread however many old ones are stuck.
  BlockingPool followers_{std::numeric_limits<std::size_t>::max(), Millis{0}};
  bool is_stopping_ = false;
  std::thread monitor_;
};

Scanner::Scanner(ScannerOptions options, Output output)
    : threads_(std::make_unique<Threads>(std::move(options), std::move(output))) {}

Scanner::~Scanner() = default;

void Scanner::start(StartScan order) {
  threads_->start(std::move(order));
}

void Scanner::resume(ContinueScan order) {
  threads_->resume(order);
}

void Scanner::forget(const ForgetFolder& order) {
  threads_->forget(order.folder);
}

void Scanner::note_use() {
  threads_->note_use();
}

bool Scanner::has_work() const {
  return threads_->has_work();
}

std::vector<int> Scanner::worker_pids() const {
  return threads_->worker_pids();
}

}  // namespace hearth::home
