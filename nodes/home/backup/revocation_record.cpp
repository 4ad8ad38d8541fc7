#include "nodes/home/backup/revocation_record.hpp"

#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/config/repeated_flag.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/folder_mark.hpp"
#include "nodes/common/support/files/spare_room.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/backup/backup_folder.hpp"
#include "nodes/home/backup/revocation_file.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <condition_variable>
#include <mutex>
#include <sys/stat.h>
#include <thread>
#include <utility>

namespace hearth::backup {
namespace {

namespace fs = std::filesystem;

/// An answer waits this long for the folders outside. A disk that sleeps needs more to wake.
constexpr Millis outside_timeout{2000};
/// A disk that is awake has answered by then, so its record counts from the first request on.
constexpr Millis first_read_timeout{200};
/// A backup disk that comes back is read so soon. Looking for it wakes nothing.
constexpr Millis failed_place_pause{5000};

std::int64_t unix_ms_now() {
  return wall_now().time_since_epoch().count();
}

/// Zero for a missing file.
std::int64_t modified_at_ms(const fs::path& file) {
  struct stat status {};
  return ::stat(file.c_str(), &status) == 0 ? std::int64_t{status.st_mtim.tv_sec} * 1000 : 0;
}

Result<void> write_revocations(const fs::path& folder, const RevocationFile& file) {
  return write_with_spare_room(folder / revocations_file, file.text(), "revocations.spare.new");
}

}  // namespace

/// The threads share it, because one may outlive the record. `mutex` guards all that can change.
struct RevocationRecord::State {
  using Lock = std::unique_lock<std::mutex>;

  struct Place {
    Result<void> (State::*write)();  ///< Called without the lock.
    bool is_due = false;
    std::optional<Instant> busy_since = {};
    Result<void> outcome = {};
    std::thread thread = {};

    [[nodiscard]] bool is_settled() const { return !is_due && !busy_since; }
    [[nodiscard]] bool hangs() const {
      return busy_since && steady_now() - *busy_since >= outside_timeout;
    }
  };

  const fs::path data;
  const NodeId home;
  const bool is_log_read_only;
  Ports ports;
  const fs::path outside = record_folder(home);  ///< Empty if the user has no state folder.
  const std::string warning = copy_warning(data);
  std::atomic<bool> is_unconfirmed = !warning.empty();

  std::mutex mutex = {};
  std::condition_variable changed = {};
  RevocationFile file = {};
  home::Revocations known_at_start = {};
  std::map<std::string, std::set<std::string>> given = {};  ///< By the choices as they are now.
  std::vector<std::uint64_t> unanswered = {};
  Instant withdrawn_at = {};
  bool has_narrowed = false;
  bool has_forgotten_grant = false;
  bool is_stopping = false;
  bool is_stopped = false;
  Place in_data{&State::write_in_data};
  Place in_state{&State::write_in_state};
  Place in_backups{&State::write_in_backups};
  std::optional<ChoiceWatch> watch = {};

  std::array<Place*, 3> places() { return {&in_data, &in_state, &in_backups}; }

  bool still_unconfirmed() {
    if (is_unconfirmed && !is_copied_folder(data)) {
      is_unconfirmed = false;
    }
    return is_unconfirmed;
  }

  /// The file as the folders outside get it.
  RevocationFile for_outside() const { return {home, file.entries, file.choices}; }

  Result<void> write_in_data() {
    const bool waits_for_owner = still_unconfirmed();
    Lock lock(mutex);
    file.is_paused = file.is_paused && waits_for_owner;
    const auto whole = file;
    lock.unlock();
    auto written = write_revocations(data, whole);
    // Until the pause is stored, only the old mark tells the next start of it.
    if (written || !whole.is_paused) {
      renew_mark(data);
    }
    return written;
  }

  /// A record that has missed or forgotten something gets a new mark, and vouches for no older
  /// copy.
  Result<void> write_in_state() {
    if (outside.empty()) {
      return Error{ErrorCode::not_found, "there is no state folder"};
    }
    Lock lock(mutex);
    const auto whole = for_outside();
    const bool has_forgotten = std::exchange(has_forgotten_grant, false);
    lock.unlock();
    if (has_forgotten) {
      static_cast<void>(forget_mark(outside));
    }
    renew_mark(outside);
    auto written = write_revocations(outside, whole);
    if (!written) {
      static_cast<void>(forget_mark(outside));
    }
    const auto since_ms = written ? folder_since(outside).time_since_epoch().count() : 0;
    lock.lock();
    in_data.is_due = std::exchange(file.record, since_ms) != since_ms || in_data.is_due;
    return written;
  }

  /// That file may know more than the others, which a snapshot of their volume has taken back.
  Result<void> write_in_backups() {
    const auto folder = backup_folder(data);
    if (folder == data / "backups") {
      return {};
    }
    const auto bytes = read_file(folder / revocations_file, revocations_bytes_max);
    if (!bytes && (bytes.error().code != ErrorCode::not_found || !is_there(folder))) {
      return bytes.error();
    }
    const auto found = bytes ? parse_revocations(bytes.value()) : std::nullopt;
    Lock lock(mutex);
    if (is_stopped) {
      return {};
    }
    if (found && found->is_of(home, folder)) {
      const auto limits = file.choices;
      HEARTH_TRY_VALUE(news, learn(*found));
      if (!news.empty() || limits != file.choices) {
        in_data.is_due = in_state.is_due = true;
        ports.tell({.found = std::move(news)});
      }
    }
    const auto has_withdrawal = [](const auto& each) { return each.second.at_ms != 0; };
    if (!bytes && file.entries.empty() && std::ranges::none_of(file.choices, has_withdrawal)) {
      return {};
    }
    const auto text = for_outside().text();
    lock.unlock();
    return bytes && std::ranges::equal(bytes.value(), Bytes(text.begin(), text.end()))
               ? Result<void>()
               : write_file(folder / revocations_file, text, 0600);
  }

  /// Narrows the choices first, so that no stored limit is narrower than its file.
  Result<home::Revocations> learn(const RevocationFile& other) {
    auto merged = file;
    auto news = merged.merge(other).news;
    for (auto& [name, present] : given) {
      const auto before = read_choice(data / name);
      const auto after = before ? merged.choices[name].narrowed(name, before.value()) : "";
      if (!before || after == before.value() || merged.choices[name] == file.choices[name]) {
        continue;
      }
      override_flag(data / name);
      const bool asks_for_folders = name == "media_folders" && after.empty();
      HEARTH_TRY(asks_for_folders ? write_file(data / "first_run", std::string_view(), 0600)
                                  : Result<void>());
      HEARTH_TRY(write_with_spare_room(data / name, after, choices_spare));
      logs::info("home.withdrawn",
                 "this copy of the data folder had a folder or setting that you have withdrawn "
                 "since, so it is left out",
                 {{"file", name}});
      present = given_by(name, after);
      has_narrowed = true;
      ports.narrowed({name, before.value(), after});
    }
    file = std::move(merged);
    return news;
  }

  void write_everywhere() {
    for (auto* place : places()) {
      place->is_due = true;
    }
    changed.notify_all();
  }

  void wait_for_outside(Lock& lock) {
    changed.wait_for(lock, outside_timeout, [this] {
      return (in_state.is_settled() || in_state.hangs()) &&
             (in_backups.is_settled() || in_backups.hangs());
    });
  }

  void run(Place& place) {
    Lock lock(mutex);
    const auto is_wanted = [&] { return place.is_due || is_stopping; };
    while (true) {
      if (place.outcome) {
        changed.wait(lock, is_wanted);
      } else {
        changed.wait_for(lock, failed_place_pause, is_wanted);
      }
      if (is_stopped || (!std::exchange(place.is_due, false) && is_stopping)) {
        return;
      }
      const auto ids = &place == &in_data ? std::exchange(unanswered, {}) : decltype(unanswered)();
      place.busy_since = steady_now();
      lock.unlock();
      auto outcome = (this->*place.write)();
      lock.lock();
      place.outcome = std::move(outcome);
      place.busy_since.reset();
      changed.notify_all();
      if (!ids.empty()) {
        wait_for_outside(lock);
      }
      const bool is_stored = !is_log_read_only || (in_state.is_settled() && in_state.outcome);
      for (const auto id : ids) {
        ports.tell({id, is_stored ? Result<void>() : place.outcome});
      }
    }
  }

  /// The choice itself is durable already. Only who has withdrawn something waits for the record.
  void on_saved(const std::string& name) {
    Lock lock(mutex);
    const auto present = given.find(name);
    if (name == backup_folder_file) {
      write_everywhere();
    }
    const auto text = read_choice(data / name);
    if (is_stopping || present == given.end() || !text) {
      return;
    }
    const auto before = std::exchange(present->second, given_by(name, text.value()));
    if (before == present->second) {
      return;
    }
    file.choices[name].change(before, present->second, unix_ms_now());
    write_everywhere();
    if (!std::ranges::includes(present->second, before)) {
      withdrawn_at = steady_now();
      ports.want_backup();
      wait_for_outside(lock);
      changed.wait_for(lock, outside_timeout, [this] { return in_data.is_settled(); });
    }
  }

  /// What a file gives beyond its limit was chosen while no home ran, or before there were limits.
  void read_choices() {
    for (const auto& name : giving_choices()) {
      const auto text = read_choice(data / name);
      given[name] = text ? given_by(name, text.value()) : std::set<std::string>();
      // The times of a copy's files may be those of the copying.
      const bool is_undated = !file.choices.contains(name) && is_copied_folder(data);
      if (text) {
        file.admit(name, text.value(), is_undated ? 0 : modified_at_ms(data / name));
      }
    }
  }
};

RevocationRecord::RevocationRecord(const fs::path& data, const NodeId& home, bool is_log_read_only,
                                   Ports ports)
    : state_(new State{data, home, is_log_read_only, std::move(ports)}) {}

Result<bool> RevocationRecord::start() {
  auto& state = *state_;
  auto& file = state.file;
  file = read_revocations(state.data).value_or(RevocationFile{});
  file.home = state.home;
  file.is_paused = copy_state(state.data, state.outside) == CopyState::paused;
  state.read_choices();
  const auto record = read_revocations(state.outside);
  HEARTH_TRY(state.learn(record.value_or(RevocationFile{})));
  if (file.is_paused && is_new_copy(state.data)) {
    // Devices wait for a directory, not for the owner.
    auto& at_ms = file.entries[home::devices_subject].at_ms;
    at_ms = std::max(at_ms + 1, unix_ms_now());
  }
  // It vouches only for what happens from now on.
  state.has_forgotten_grant =
      !state.outside.empty() && (!record || is_copied_folder(state.outside));
  if (state.is_unconfirmed) {
    logs::warning("home.copied", state.warning);
  } else if (is_copied_folder(state.data)) {
    static_cast<void>(forget_mark(state.data));
  }
  file.record = 0;
  state.in_state.outcome = state.write_in_state();
  state.in_data.outcome = state.write_in_data();
  state.in_data.is_due = false;
  state.in_backups.is_due = true;
  state.watch.emplace(state.data, [shared = state_](const char* name) { shared->on_saved(name); });
  State::Lock lock(state.mutex);
  for (auto* place : state.places()) {
    place->thread = std::thread([shared = state_, place] { shared->run(*place); });
  }
  state.changed.wait_for(lock, first_read_timeout, [&] { return state.in_backups.is_settled(); });
  state.known_at_start = file.entries;
  return state.has_narrowed;
}

void RevocationRecord::stop() {
  auto& state = *state_;
  if (!state.watch) {
    return;
  }
  state.watch.reset();
  State::Lock lock(state.mutex);
  state.in_state.is_due = true;
  state.changed.notify_all();
  state.wait_for_outside(lock);
  state.in_data.is_due = state.is_stopping = true;
  state.changed.notify_all();
  lock.unlock();
  state.in_data.thread.join();
  lock.lock();
  state.is_stopped = true;
  for (auto* place : {&state.in_state, &state.in_backups}) {
    if (place->busy_since) {
      place->thread.detach();
    }
  }
  lock.unlock();
  for (auto* place : state.places()) {
    if (place->thread.joinable()) {
      place->thread.join();
    }
  }
}

home::RevocationPort RevocationRecord::port() const {
  const State::Lock lock(state_->mutex);
  return {true, std::move(state_->known_at_start),
          [state = state_, was_paused = state_->file.is_paused] {
            return was_paused && state->still_unconfirmed();
          }};
}

void RevocationRecord::record(home::RecordRevocations order) {
  auto& state = *state_;
  const State::Lock lock(state.mutex);
  const auto merged = home::merge_revocations(state.file.entries, order.news);
  if (!std::ranges::all_of(merged.forgotten, home::is_history_entry)) {
    state.has_forgotten_grant = true;
  }
  const auto is_of_history = [](const auto& each) { return home::is_history_entry(each.first); };
  if (!std::ranges::all_of(order.news, is_of_history)) {
    state.ports.want_backup();
  }
  state.unanswered.push_back(order.id);
  state.withdrawn_at = steady_now();
  state.write_everywhere();
}

std::string RevocationRecord::lacking(Instant since) const {
  const auto& state = *state_;
  const State::Lock lock(state_->mutex);
  // A state folder that refuses writes has lost its mark, so copies are paused without it.
  const bool in_state = state.in_state.hangs();
  const bool in_backups = state.in_backups.hangs() || !state.in_backups.outcome;
  if (state.withdrawn_at < since || (!in_state && !in_backups)) {
    return {};
  }
  return !in_backups ? "state folder" : in_state ? "state folder, backup folder" : "backup folder";
}

HealthChecks RevocationRecord::checks() const {
  HealthCheck check{"original"};
  if (state_->is_unconfirmed) {
    check.problems.push_back(state_->warning);
  }
  return {check};
}

void RevocationRecord::poll(Instant /*now*/) {
  state_->still_unconfirmed();
}

}  // namespace hearth::backup
