#include "nodes/home/embed/embedded_home.hpp"

#include "actors/library/entries/item_id.hpp"
#include "messages/base/result.hpp"
#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/folder_anchor.hpp"
#include "nodes/common/support/monitoring/log_file.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/program/version.hpp"
#include "nodes/home/backup/damage.hpp"
#include "nodes/home/backup/rejoin.hpp"
#include "nodes/home/embed/host_boundary.hpp"
#include "nodes/home/roles/home_account.hpp"
#include "nodes/home/roles/home_folder.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::embed {
namespace {

namespace fs = std::filesystem;

Event failure_event(hearth_event_type type, const Error& error) {
  return {type, public_message(error), {}, {}, public_code(error.code)};
}

hearth_membership stored_membership(bool has_joined, const fs::path& data) {
  if (!has_joined) {
    return HEARTH_MEMBERSHIP_STANDALONE;
  }
  return backup::is_revoked(data) ? HEARTH_MEMBERSHIP_REVOKED : HEARTH_MEMBERSHIP_JOINED;
}

Event changed_event(const std::string& route) {
  return {HEARTH_EVENT_CHANGED, "fetch " + route + " again", route};
}

Event library_event(const home::LibraryNotice& notice) {
  using Kind = decltype(notice.kind);
  if (notice.kind == Kind::folder_missing) {
    return {HEARTH_EVENT_FOLDER_MISSING, "a media folder is missing: connect its drive",
            notice.folder.path};
  }
  if (notice.kind == Kind::folder_back) {
    return {HEARTH_EVENT_FOLDER_BACK, "a media folder is back", notice.folder.path};
  }
  return {notice.kind == Kind::scan_finished ? HEARTH_EVENT_SCAN_FINISHED
                                             : HEARTH_EVENT_LIBRARY_CHANGED,
          fmt::format("{} added, {} changed, {} removed", notice.added, notice.changed,
                      notice.removed)};
}

}  // namespace

EmbeddedHome::EmbeddedHome(fs::path data)
    : data_(std::move(data)), options_(data_), owners_folders_(cli::added_folders(data_)) {
  status_.folders = cli::served_folders(data_);
  read_membership();
}

void EmbeddedHome::close() {
  const std::lock_guard control(control_);
  is_closed_ = true;
  join_ = {};
  thread_.reset();
  const std::lock_guard lock(status_mutex_);
  status_.state = HEARTH_STATE_STOPPED;
}

/// A host that restarts whatever fails must not get a new, empty home in place of one whose folder
/// has vanished. After `stop`, that is what it asks for.
Result<void> EmbeddedHome::check_usable() const {
  if (is_closed_) {
    return wrong_state("the process is exiting");
  }
  const bool is_gone = status().state != HEARTH_STATE_STOPPED && !is_there(data_ / "identity");
  return is_gone ? folder_is_gone(data_) : Result<void>();
}

Status EmbeddedHome::status() const {
  const std::lock_guard lock(status_mutex_);
  auto shown = status_;
  if (shown.state != HEARTH_STATE_RUNNING) {
    shown.live = {};
  }
  return shown;
}

void EmbeddedHome::read_membership() {
  if (status().membership != HEARTH_MEMBERSHIP_JOINING) {
    const auto membership = stored_membership(!options_.is_standalone(), data_);
    const std::lock_guard lock(status_mutex_);
    status_.membership = membership;
  }
}

Result<void> EmbeddedHome::set_option(const std::string& key,
                                      const std::optional<std::string>& value) {
  const std::lock_guard control(control_);
  if (status().state == HEARTH_STATE_RUNNING) {
    return wrong_state("options cannot change while the home runs: stop it first");
  }
  auto done = options_.set(key, value);
  read_membership();
  return done;
}

Result<void> EmbeddedHome::add_folder(const fs::path& folder) {
  // The drive may hang, and must not keep another thread from stopping the home.
  Result<fs::path> checked = folder;
  auto exists = run_masked([&] {
    checked = cli::checked_media_folder(folder, data_);
    return checked ? Result<void>() : checked.error();
  });
  HEARTH_TRY(exists);
  const std::lock_guard control(control_);
  auto folders = has_inherited_folders_ ? std::vector<fs::path>() : status().folders;
  if (std::find(folders.begin(), folders.end(), checked.value()) != folders.end()) {
    return {};
  }
  folders.push_back(checked.value());
  return set_folders(std::move(folders), /*waits_for_start=*/!has_started_or_removed_);
}

Result<void> EmbeddedHome::remove_folder(const fs::path& folder) {
  const std::lock_guard control(control_);
  auto folders = status().folders;
  const auto absolute = absolute_path(folder);
  if (!absolute || std::erase(folders, fs::path(home::media_folder_named(absolute.value()))) == 0) {
    return Error{ErrorCode::not_found, "not a media folder of this home: " + folder.string()};
  }
  const auto owners = owners_folders_;
  std::erase(owners_folders_, fs::path(home::media_folder_named(absolute.value())));
  auto done = set_folders(std::move(folders));
  if (!done) {
    owners_folders_ = owners;
  }
  has_started_or_removed_ = has_started_or_removed_ || done;
  return done;
}

/// Without a home in the data folder, there is no list that could come back.
Result<void> EmbeddedHome::store_folders(std::vector<fs::path> folders) const {
  if (!is_there(data_ / "identity")) {
    return {};
  }
  for (const auto& folder : owners_folders_) {  // The next start decides about these.
    if (std::ranges::count(folders, folder) == 0) {
      folders.push_back(folder);
    }
  }
  const auto lock = DataFolder::open_existing(data_, "home");
  HEARTH_TRY(lock);
  return cli::save_served_folders(data_, folders);
}

Result<void> EmbeddedHome::set_folders(std::vector<fs::path> folders, bool waits_for_start) {
  HEARTH_TRY(check_usable());
  if (const auto applied = thread_ ? thread_->set_media(folders) : std::nullopt) {
    HEARTH_TRY(*applied);
  } else if (!waits_for_start) {
    HEARTH_TRY(run_masked([&] { return store_folders(folders); }));
  }
  has_inherited_folders_ = false;
  const std::lock_guard lock(status_mutex_);
  status_.folders = std::move(folders);
  return {};
}

void EmbeddedHome::keep_owners_folders() {
  const std::lock_guard lock(status_mutex_);
  for (const auto& folder : std::exchange(owners_folders_, {})) {
    if (options_.is_managed() && std::ranges::count(status_.folders, folder) == 0) {
      status_.folders.push_back(folder);
    }
  }
}

Result<void> EmbeddedHome::start() {
  const std::lock_guard control(control_);
  return status().state == HEARTH_STATE_RUNNING ? wrong_state("the home is already running")
                                                : launch();
}

Result<void> EmbeddedHome::prepare_folder() {
  if (const auto done = backup::prepare_start(data_); !done) {
    return backup::with_damage_remedy(done.error(), data_);
  }
  log_file_.reset();
  if (const auto& file = options_.log_file(); !file.empty()) {
    HEARTH_TRY(make_folder(data_));  // The log may be in it.
    HEARTH_TRY_VALUE(opened, logs::open_log_file(file));
    log_file_ = std::move(opened);
    logs::info("home.starting", "the embedded home starts", {{"version", cli::version}});
  }
  return {};
}

Result<void> EmbeddedHome::launch() {
  thread_.reset();
  HEARTH_TRY(check_usable());
  HEARTH_TRY(run_masked([this] { return prepare_folder(); }));
  read_membership();
  HEARTH_TRY_VALUE(options, options_.resolve());
  // Starting without the folders that an earlier version served would empty its library.
  if (has_inherited_folders_ && status().folders.empty()) {
    auto recovered = run_masked([this]() -> Result<void> {
      HEARTH_TRY_VALUE(stored, cli::recover_served_folders(data_));
      const std::lock_guard lock(status_mutex_);
      status_.folders = std::move(stored);
      return {};
    });
    HEARTH_TRY(recovered);
  }
  keep_owners_folders();
  {
    const std::lock_guard lock(status_mutex_);
    options.media = status_.folders;
    if (status_.state == HEARTH_STATE_RUNNING) {  // A restart keeps the URLs.
      options.http_may_move = options.http_may_move || options.http.port == 0;
      options.http.port = status_.live.address.port;
    } else {
      status_.live = {};
    }
    early_events_.clear();
    holds_events_ = true;
  }
  runs_standalone_ = options.node.is_standalone;
  thread_.emplace(std::move(options), options_.is_managed(), observer(),
                  [this](const Error& error) { on_failure(error); });
  auto started = thread_->started();
  has_inherited_folders_ = has_inherited_folders_ && !started;
  has_started_or_removed_ = has_started_or_removed_ || started;
  if (!started) {
    thread_.reset();
  }
  return started;
}

Result<void> EmbeddedHome::stop() {
  const std::lock_guard control(control_);
  if (status().state == HEARTH_STATE_STOPPED) {
    return wrong_state("the home is not running");
  }
  join_ = {};
  thread_.reset();
  log_file_.reset();
  const std::lock_guard lock(status_mutex_);
  status_.state = HEARTH_STATE_STOPPED;
  events_.push({HEARTH_EVENT_STOPPED, "the home has stopped"});
  return {};
}

cli::HomeObserver EmbeddedHome::observer() {
  cli::HomeObserver told;
  told.serving = [this](const cli::HomeAddress& address) {
    const std::lock_guard lock(status_mutex_);
    status_.live.address = address;
    if (std::exchange(status_.state, HEARTH_STATE_RUNNING) != HEARTH_STATE_RUNNING) {
      events_.push({HEARTH_EVENT_STARTED, "the home serves at " + address.url});
      release_events();
    }
  };
  told.online = [this](bool is_online) {
    std::unique_lock lock(status_mutex_);
    if (std::exchange(status_.live.is_online, is_online) != is_online) {
      lock.unlock();
      report(is_online ? Event{HEARTH_EVENT_ONLINE, "devices can reach the home"}
                       : Event{HEARTH_EVENT_OFFLINE, "devices cannot reach the home"});
    }
  };
  told.scan = [this](const home::ScanProgress& scan) {
    const std::lock_guard lock(status_mutex_);
    status_.live.scan = scan;
  };
  told.media = [this](const std::vector<fs::path>& folders) {
    const std::lock_guard lock(status_mutex_);
    status_.folders = folders;
  };
  told.revoked = [this] {
    const auto membership = stored_membership(true, data_);
    const std::lock_guard lock(status_mutex_);
    if (status_.membership != HEARTH_MEMBERSHIP_JOINING) {
      status_.membership = membership;
    }
  };
  told.warning = [this](const std::string& check, const std::string& text) {
    report({HEARTH_EVENT_WARNING, text, check});
  };
  told.changed = [this](const std::string& route) { report(changed_event(route)); };
  told.library = [this](const home::LibraryNotice& notice) {
    report(library_event(notice));
    if (!notice.folder.path.empty()) {
      report(changed_event(cli::health_route));
    }
  };
  return told;
}

void EmbeddedHome::report(Event event) {
  const std::lock_guard lock(status_mutex_);
  if (!holds_events_) {
    events_.push(std::move(event));
  } else {
    early_events_.push_back(std::move(event));
  }
}

void EmbeddedHome::release_events() {
  holds_events_ = false;
  for (auto& event : std::exchange(early_events_, {})) {
    events_.push(std::move(event));
  }
}

void EmbeddedHome::on_failure(const Error& error) {
  logs::error("home.failed", error.detail);
  const std::lock_guard lock(status_mutex_);
  status_.state = HEARTH_STATE_FAILED;
  events_.push(failure_event(HEARTH_EVENT_ERROR, error));
}

Result<void> EmbeddedHome::join(const std::string& invitation,
                                const std::optional<std::string>& new_account) {
  const std::lock_guard control(control_);
  HEARTH_TRY(check_usable());
  read_membership();
  const auto before = status();
  const bool is_revoked = before.membership == HEARTH_MEMBERSHIP_REVOKED;
  if (before.membership != HEARTH_MEMBERSHIP_STANDALONE && !is_revoked) {
    return wrong_state(before.membership == HEARTH_MEMBERSHIP_JOINING
                           ? "the home is already joining: wait for the result, or cancel that"
                           : "the home has already joined a server");
  }
  HEARTH_TRY_VALUE(parsed, read_invitation(invitation));
  HEARTH_TRY_VALUE(options, options_.resolve());
  HEARTH_TRY(check_free_descriptors());
  if (before.state != HEARTH_STATE_RUNNING) {
    HEARTH_TRY(run_masked([this] { return cli::init_standalone_home(data_); }));
  }
  if (!is_revoked && !cli::is_standalone_home(data_)) {
    return wrong_state("the home is already in a cluster: set node.cluster and node.node_list");
  }
  const auto manager = cli::manager_folder(options);
  const cli::JoinRequest request{data_,       options.name, parsed,
                                 new_account, manager,      manager / "recovery-key.txt"};
  join_ = {};
  const std::lock_guard lock(status_mutex_);
  join_ = start_masked([this, request](const std::stop_token& stop) { run_join(request, stop); });
  status_.membership = HEARTH_MEMBERSHIP_JOINING;
  return {};
}

void EmbeddedHome::run_join(const cli::JoinRequest& request, const std::stop_token& stop) {
  Event last{HEARTH_EVENT_JOIN_FAILED, "the join was cancelled", {}, {}, HEARTH_ERROR_CANCELLED};
  const auto joined = catching([&]() -> Result<void> {
    HEARTH_TRY_VALUE(event, join_with_events(request, events_, stop));
    last = std::move(event);
    return {};
  });
  if (!joined && !stop.stop_requested()) {
    last = failure_event(HEARTH_EVENT_JOIN_FAILED, joined.error());
  }
  // Whoever holds `control_` may be waiting for this thread, and has requested the stop then.
  while (joined && !stop.stop_requested()) {
    if (const std::unique_lock control(control_, Millis{10}); control) {
      restart_if_joined();
      break;
    }
  }
  const auto membership = stored_membership(is_there(data_ / cli::joined_file), data_);
  const std::lock_guard lock(status_mutex_);
  status_.membership = joined ? HEARTH_MEMBERSHIP_JOINED : membership;
  events_.push(std::move(last));
  if (status_.state == HEARTH_STATE_RUNNING) {
    release_events();
  }
}

void EmbeddedHome::restart_if_joined() {
  const bool has_new_keys = backup::is_rejoin_pending(data_);
  if (status().state != HEARTH_STATE_RUNNING) {
    if (has_new_keys) {  // If this fails, the next start repeats it and tells why.
      static_cast<void>(run_masked([this] { return backup::finish_rejoin(data_); }));
    }
  } else if (has_new_keys || (runs_standalone_ && !options_.is_standalone())) {
    if (const auto restarted = catching([this] { return launch(); }); !restarted) {
      on_failure(restarted.error());
    }
  }
}

Result<void> EmbeddedHome::cancel_join() {
  const std::lock_guard control(control_);
  if (status().membership != HEARTH_MEMBERSHIP_JOINING) {
    return wrong_state("no join is in progress");
  }
  join_ = {};
  restart_if_joined();
  const std::lock_guard lock(status_mutex_);
  release_events();
  return {};
}

}  // namespace hearth::embed
