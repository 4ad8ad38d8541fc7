#include "nodes/home/setup/home_setup.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::setup {

HomeSetup::HomeSetup(SetupStatus status, SetupPorts ports)
    : ports_(std::move(ports)), status_(std::move(status)) {}

SetupStatus HomeSetup::status() const {
  const std::lock_guard lock(mutex_);
  return status_;
}

Result<void> HomeSetup::set_folders(const Folders& folders) {
  const std::lock_guard changing(folders_mutex_);
  auto saved = ports_.set_folders(folders);
  if (saved) {
    on_folders(folders);
  }
  return saved;
}

void HomeSetup::on_folders(const Folders& folders) {
  const std::lock_guard lock(mutex_);
  status_.folders = folders;
}

Result<void> HomeSetup::set_served(const std::filesystem::path& folder, bool is_served) {
  const std::lock_guard changing(folders_mutex_);
  auto folders = status().folders;
  if (!is_served) {
    std::erase(folders, folder);
  } else if (std::ranges::count(folders, folder) == 0) {
    folders.push_back(folder);
  }
  if (folders.empty() || (is_served && folders.size() > chosen_folders_max)) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("a home has 1 to {} folders: {} another one first", chosen_folders_max,
                             is_served ? "remove" : "add")};
  }
  return set_folders(folders);
}

Result<void> HomeSetup::set_roots(const Folders& roots) {
  auto saved = ports_.set_roots(roots);
  if (saved) {
    const std::lock_guard lock(mutex_);
    status_.roots = roots;
  }
  return saved;
}

Result<void> HomeSetup::restore(const std::filesystem::path& backup) {
  const std::lock_guard lock(mutex_);
  if (status_.is_busy()) {
    return Error{ErrorCode::in_use, "the home is joining or being restored: wait for the result"};
  }
  status_.restore_state = RestoreState::working;
  status_.restore_report.clear();
  ports_.restore(backup);
  return {};
}

void HomeSetup::on_restored(const Result<std::vector<std::string>>& report) {
  const std::lock_guard lock(mutex_);
  status_.restore_state = report ? RestoreState::done : RestoreState::failed;
  status_.restore_report = report ? report.value() : std::vector{report.error().detail};
}

void HomeSetup::on_reloaded(Folders folders, Folders roots, bool is_first_run) {
  const std::lock_guard lock(mutex_);
  status_.is_first_run = is_first_run && (status_.is_first_run || folders.empty());
  status_.folders = std::move(folders);
  if (status_.roots_fixed_by.empty()) {
    status_.roots = std::move(roots);
  }
}

Result<void> HomeSetup::join(JoinWish wish) {
  std::unique_lock lock(mutex_);
  if (status_.state == JoinState::done) {
    return Error{ErrorCode::already_exists, "this home has already joined a server"};
  }
  if (status_.state == JoinState::working || status_.state == JoinState::pairing) {
    return Error{ErrorCode::change_under_way,
                 "this home is already joining: wait for the result, or cancel that"};
  }
  if (status_.restore_state == RestoreState::working) {
    return Error{ErrorCode::in_use, "the home is being restored: wait for the result"};
  }
  if (wish.new_account && !status_.can_create_account) {
    return Error{ErrorCode::not_allowed,
                 "this page is served to a network without encryption, so it cannot create an "
                 "account: run `hearth home --join INVITATION --account NAME`, or pair this home"};
  }
  status_.state = JoinState::working;
  status_.problem.reset();
  lock.unlock();
  join_ = std::jthread(
      [this, wanted = std::move(wish)](const std::stop_token& stop) { run_join(wanted, stop); });
  return {};
}

void HomeSetup::run_join(const JoinWish& wish, const std::stop_token& stop) {
  const auto show = [this](const Pairing& pairing) {
    const std::lock_guard lock(mutex_);
    status_.state = JoinState::pairing;
    status_.pairing = pairing;
  };
  auto joined = ports_.join(wish, show, stop);
  std::unique_lock lock(mutex_);
  if (joined) {
    status_.state = JoinState::working;
    status_.joined = std::move(joined.value());
    lock.unlock();
    ports_.restart();
  } else if (stop.stop_requested()) {
    status_.state = JoinState::idle;
  } else {
    status_.state = JoinState::failed;
    status_.problem = joined.error();
  }
}

void HomeSetup::cancel_join() {
  join_ = {};
  const std::lock_guard lock(mutex_);
  if (status_.state == JoinState::failed) {
    status_.state = JoinState::idle;
    status_.problem.reset();
  }
}

Result<void> HomeSetup::confirm_recovery_key() {
  if (status().state != JoinState::done) {  // Nobody can have seen the key yet.
    return Error{ErrorCode::value_invalid, "there is no recovery key to confirm"};
  }
  auto erased = ports_.erase_recovery_key();
  if (erased) {
    const std::lock_guard lock(mutex_);
    status_.joined.recovery_key.clear();
  }
  return erased;
}

Result<void> HomeSetup::set_autostart(bool is_on) {
  HEARTH_TRY_VALUE(state, ports_.set_autostart(is_on));
  const std::lock_guard lock(mutex_);
  status_.autostart = state;
  return {};
}

Result<void> HomeSetup::finish() {
  if (status().folders.empty()) {
    return Error{ErrorCode::value_invalid, "choose at least one media folder first"};
  }
  auto ended = ports_.end_first_run();
  if (ended) {
    const std::lock_guard lock(mutex_);
    status_.is_first_run = false;
  }
  return ended;
}

void HomeSetup::on_serving_as_member() {
  const std::lock_guard lock(mutex_);
  status_.state = JoinState::done;
}

}  // namespace hearth::setup
