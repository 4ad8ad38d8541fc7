#include "nodes/home/scan/folder_scanner.hpp"

#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/home/scan/drive_watcher.hpp"
#include "nodes/home/scan/folder_overlap.hpp"
#include "nodes/home/scan/scan_report.hpp"
#include "nodes/home/scan/scan_run.hpp"
#include "nodes/home/scan/skip_rules.hpp"

#include <algorithm>
#include <chrono>
#include <poll.h>
#include <sys/eventfd.h>
#include <utility>

/// Of jemalloc, which a program that embeds the home may lack.
extern "C" [[gnu::weak]] int mallctl(const char*, void*, std::size_t*, void*, std::size_t);

namespace hearth::home {

namespace {

using ScanClock = std::chrono::steady_clock;

constexpr Millis drive_check_period{1000};
constexpr Millis unreadable_retry_period{30'000};
constexpr Millis watched_sweep_period = std::chrono::hours(1);
constexpr Millis unwatched_sweep_period{30'000};
constexpr int sweep_pause_per_walk = 20;  ///< Sweeps keep a disk busy for at most 5% of the time.
constexpr int walk_attempts = 3;
constexpr Millis descriptor_retry_pause{1000};
/// How long a run waits for the other media folders, between which files may have moved.
constexpr Millis move_patience{750};
constexpr Millis move_poll_period{20};

class FolderScanner {
 public:
  FolderScanner(const std::string& folder, ScanHub& hub, FolderMailbox& mailbox)
      : hub_(hub),
        mailbox_(mailbox),
        watcher_(folder),
        drives_(folder, mailbox.hung, hub.options.drives),
        apple_(hub.options.scratch, watcher_, [this] { return is_interrupted(); }),
        context_{
            ledger_,
            watcher_,
            apple_,
            hub.options.follow_symlinks,
            [this] { return is_interrupted(); },
            hub.options.lookup.get(),
            hub.options.leads_outside,
            mailbox.hung,
            [&hub, folder](const std::string& link) { hub.options.drives.add(folder, link); }} {}

  void work() {
    while (!mailbox_.is_stopped) {
      if (const auto order = take_order()) {
        is_running_ = true;
        run(*order);
        is_running_ = false;
        phase_ = ScanPhase::idle;
      } else {
        schedule_sweeps(ScanClock::now());
        wait(hub_.options.sweep_period ? sweep_at_ : Instant::max());
      }
    }
  }

 private:
  [[nodiscard]] bool is_interrupted() const {
    mailbox_.is_alive.store(true, std::memory_order_relaxed);
    return mailbox_.is_stopped || mailbox_.has_order;
  }

  std::optional<StartScan> take_order() {
    const std::lock_guard lock(hub_.mutex);
    if (mailbox_.has_order.exchange(false)) {
      awaits_order_ = false;
      phase_ = ScanPhase::walking;
    }
    return std::exchange(mailbox_.order, std::nullopt);
  }

  void send(ScanInput input) const {
    const std::lock_guard lock(hub_.mutex);
    if (!mailbox_.is_stopped) {
      hub_.output(std::move(input));
    }
  }

  /// Whether another media folder lists this one too, which the library is then told. A drive that
  /// was absent or asleep at the start could not tell.
  bool report_if_covered(const StartScan& order) {
    const auto& folder = order.scope.folder;
    if (order.media_folders.size() < 2 || order.media_folders == apart_from_ ||
        mailbox_.hung.contains("")) {
      return false;
    }
    const auto place = place_among(folder, order.media_folders);
    const bool is_covered = place && place->folder != folder;
    if (is_covered) {
      send(FolderCovered{folder, place->folder, place->path});
    } else if (place) {
      apart_from_ = order.media_folders;
    }
    return is_covered;
  }

  void run(const StartScan& order) {
    if (report_if_covered(order)) {
      return;
    }
    if (order.is_requested && !hub_.options.progress_bar) {
      logs::info("scan.started", "looking for media files", {{"run", std::to_string(order.run)}});
    }
    auto findings = survey(order);
    if (is_interrupted()) {
      return;
    }
    const bool has_absent = !findings.walked.absent.empty();
    const auto unreadable = findings.walked.unreadable;
    send(std::exchange(findings.walked, {}));
    phase_ = ScanPhase::probing;
    if (!findings.files.empty()) {
      wait_for_others(ScanPhase::walking);
    }
    auto finished = probe(order, std::move(findings));
    phase_ = ScanPhase::idle;
    if (has_absent) {
      wait_for_others(ScanPhase::probing);
    }
    if (is_interrupted()) {
      return;
    }
    for (const auto& path : unreadable) {
      finished.unreadable.push_back(join_path(order.scope.folder, path));
    }
    // jemalloc returns freed pages only while their thread goes on allocating. 4096 is all arenas.
    if (order.scope.is_whole() && mallctl != nullptr) {
      mallctl("arena.4096.purge", nullptr, nullptr, nullptr, 0);
    }
    report(order, finished);
    ledger_.name_hidden(order.scope.folder,
                        finished);  // They are no faults, and stay out of the log.
    send(std::move(finished));
  }

  /// Walks, and walks again if a drive came or went meanwhile: its files would look deleted.
  Findings survey(const StartScan& order) {
    const auto begun = ScanClock::now();
    watcher_.read_events(begun);
    check_drives();
    Findings findings;
    for (int attempt = 0; attempt < walk_attempts; ++attempt) {
      findings = walk_with_descriptors(order);
      watcher_.read_events(ScanClock::now());
      if (is_interrupted() || !check_drives()) {
        break;
      }
    }
    if (context_.lookup != nullptr && !is_interrupted()) {
      context_.lookup->forget(order.scope, begun);
    }
    auto& walked = findings.walked;
    walked.is_emptied = walked.is_emptied && !watcher_.saw_deletion({}, ScanClock::now());
    watch_drives(order.scope, walked);
    // A container sees a missing drive as the bind mount of an empty folder.
    std::erase_if(walked.mounts, [&](const std::string& path) {
      return findings.empty_mounts.contains(path) && !watcher_.saw_deletion(path, ScanClock::now());
    });
    plan_sweep(order.scope.is_whole(), findings.is_remote, begun);
    return findings;
  }

  /// Repeats a walk that ran out of descriptors, because what it could not open would look lost.
  Findings walk_with_descriptors(const StartScan& order) {
    for (bool is_first = true;; is_first = false) {
      static_cast<void>(take_descriptor_shortage());
      auto findings = walk(order, context_);
      if (!take_descriptor_shortage() || is_interrupted()) {
        return findings;
      }
      if (is_first) {
        logs::warning("scan.no_descriptors",
                      "the scan waits, because the home has too many open files: if this lasts, "
                      "raise its limit (LimitNOFILE or ulimit -n)");
      }
      const auto until = ScanClock::now() + descriptor_retry_pause;
      while (!is_interrupted() && ScanClock::now() < until) {
        wait(until);
      }
    }
  }

  void watch_drives(const ScanScope& scope, const ScanWalked& walked) {
    drives_.forget(scope);
    if (walked.is_emptied) {
      drives_.watch({}, true);
    }
    for (const auto& path : walked.unreadable) {
      drives_.watch(path, true);
    }
    for (const auto& path : walked.mounts) {
      drives_.watch(path, false);
    }
    for (const auto& [path, target] : ledger_.link_targets) {
      drives_.watch(path, false);
    }
  }

  ScanFinished probe(const StartScan& order, Findings findings) {
    auto options = hub_.options;
    options.workers =
        std::max<std::size_t>(1, options.workers / (1 + others_in(ScanPhase::probing)));
    ScanRun current(options, order, context_, std::move(findings),
                    [this](ScanInput batch) { send(std::move(batch)); });
    while (!is_interrupted() && !current.advance()) {
      progress_ = order.is_requested ? current.progress() : ScanProgress{};
      wait(current.wake_at(), current.lanes());
      if (mailbox_.resumed_run.exchange(0) == order.run) {
        current.resume();
      }
    }
    progress_ = {};
    publish({});
    return current.finish();
  }

  void report(const StartScan& order, const ScanFinished& finished) {
    if (order.is_requested && hub_.options.progress_bar) {
      draw_scan_bar(finished.progress.done, finished.progress.total, true);
    }
    log_scan_problems(finished, ledger_.logged);
    if (std::exchange(was_watched_, watcher_.is_complete()) && !watcher_.is_complete()) {
      logs::warning("scan.unwatched",
                    "some folders cannot be watched, so only sweeps notice changes in them: raise "
                    "fs.inotify.max_user_watches and fs.inotify.max_user_instances");
    }
    logs::write(
        order.is_requested ? logs::Level::info : logs::Level::debug, "scan.finished",
        "a media folder was scanned",
        {{"run", std::to_string(order.run)},
         {"files", std::to_string(finished.progress.total)},
         {"left_out", std::to_string(finished.problems.size() + finished.problems_left_out)}});
  }

  void plan_sweep(bool was_whole, bool is_remote, Instant walk_begun) {
    const auto now = ScanClock::now();
    const auto took = std::chrono::duration_cast<Millis>(now - walk_begun);
    const bool is_unwatched = is_remote || !watcher_.is_complete();
    const auto period = hub_.options.sweep_period.value_or(
        is_unwatched ? std::max(unwatched_sweep_period, took * sweep_pause_per_walk)
                     : watched_sweep_period);
    // A partial walk brings the sweep forward only if it meets the first unwatched folder.
    if (period > Millis{0} && (was_whole || (is_unwatched && !relies_on_sweeps_))) {
      sweep_at_ = was_whole ? now + period : std::min(sweep_at_, now + period);
      relies_on_sweeps_ = is_unwatched;
    }
  }

  /// Whether the library was used since the last call with this `seen`.
  bool take_use(std::uint64_t& seen) const {
    const auto uses = hub_.uses.load(std::memory_order_relaxed);
    return std::exchange(seen, uses) != uses;
  }

  void schedule_sweeps(Instant now) {
    if (now >= sweep_at_ && (hub_.options.sweep_period || take_use(uses_at_sweep_))) {
      sweep_at_ = Instant::max();
      watcher_.mark_changed({}, now);
    }
    if (now >= retry_at_ && take_use(uses_at_retry_)) {
      retry_at_ = now + unreadable_retry_period;
      for (const auto& [path, reason] : ledger_.problems) {
        if (reason == "unreadable" || reason == "no_prober" || reason == apple_database) {
          watcher_.mark_changed(path, now);
        }
      }
    }
  }

  bool check_drives(bool may_wake = true) {
    const auto changed = drives_.take_changed(may_wake);
    const auto now = ScanClock::now();
    drive_check_at_ = now + drive_check_period;
    for (const auto& path : changed) {
      if (watcher_.saw_deletion(path, now)) {
        watcher_.forget_deletion();
      }
      watcher_.mark_changed(path, now);
    }
    return !changed.empty();
  }

  /// How many other media folders are in `phase`, or have not reached it yet.
  [[nodiscard]] std::size_t others_in(ScanPhase phase) const {
    const std::lock_guard lock(hub_.mutex);
    return static_cast<std::size_t>(std::ranges::count_if(hub_.folders, [&](const auto& entry) {
      const auto& other = *entry.second;
      return &other != &mailbox_ && !other.is_stalled && other.phase >= phase;
    }));
  }

  void wait_for_others(ScanPhase phase) {
    const auto until = ScanClock::now() + move_patience;
    while (!is_interrupted() && others_in(phase) > 0 && ScanClock::now() < until) {
      wait(ScanClock::now() + move_poll_period);
    }
  }

  void publish(const std::vector<ProbeLane>& lanes) {
    const std::lock_guard lock(hub_.mutex);
    const bool is_due = awaits_order_ || mailbox_.has_order || watcher_.settles_at().has_value();
    mailbox_.phase = !is_running_ && is_due ? ScanPhase::walking : phase_;
    mailbox_.has_work = is_running_ || is_due || watcher_.holds_changes();
    mailbox_.watch = watcher_.descriptor();
    mailbox_.progress = progress_;
    mailbox_.worker_pids.clear();
    for (const auto& lane : lanes) {
      mailbox_.worker_pids.push_back(lane.pid());
    }
  }

  /// Waits for an order, an answer of `lanes` or `until`, and reports changes on the disk.
  void wait(Instant until, const std::vector<ProbeLane>& lanes = {}) {
    publish(lanes);
    std::vector<pollfd> ready{{mailbox_.wake.get(), POLLIN, 0}, {watcher_.descriptor(), POLLIN, 0}};
    for (const auto& lane : lanes) {
      ready.push_back({lane.socket(), POLLIN, 0});
    }
    until = std::min({until, drive_check_at_, watcher_.settles_at().value_or(until)});
    const auto left = std::max(Millis{0}, std::chrono::ceil<Millis>(until - ScanClock::now()));
    mailbox_.is_resting = true;
    static_cast<void>(::poll(ready.data(), ready.size(), static_cast<int>(left.count())));
    mailbox_.is_alive = true;
    mailbox_.is_resting = false;
    if (eventfd_t count = 0; ready[0].revents != 0) {
      static_cast<void>(::eventfd_read(mailbox_.wake.get(), &count));
    }
    if (is_interrupted()) {
      return;
    }
    const auto now = ScanClock::now();
    if (ready[1].revents != 0) {
      watcher_.read_events(now);
    }
    if (now >= drive_check_at_) {
      check_drives(take_use(uses_at_drive_check_));
    }
    if (auto scope = watcher_.take_settled(now)) {
      awaits_order_ = true;
      send(FolderChanged{std::move(*scope)});
    }
  }

  ScanHub& hub_;
  FolderMailbox& mailbox_;
  ScanLedger ledger_;
  FolderWatcher watcher_;
  DriveWatcher drives_;
  AppleLibraries apple_;
  const WalkContext context_;
  std::vector<std::string> apart_from_;  ///< Media folders of which none covers this one.
  ScanPhase phase_ = ScanPhase::idle;
  ScanProgress progress_;
  Instant sweep_at_ = Instant::max();
  Instant retry_at_ = ScanClock::now() + unreadable_retry_period;
  Instant drive_check_at_{};
  std::uint64_t uses_at_sweep_ = 0;
  std::uint64_t uses_at_retry_ = 0;
  std::uint64_t uses_at_drive_check_ = 0;
  bool is_running_ = false;
  bool awaits_order_ = false;  ///< A change was reported, and no run has begun since.
  bool relies_on_sweeps_ = false;
  bool was_watched_ = true;
};

}  // namespace

void follow_folder(const std::string& folder, ScanHub& hub, FolderMailbox& mailbox) {
  FolderScanner(folder, hub, mailbox).work();
}

}  // namespace hearth::home
