#include "nodes/home/roles/home_runner.hpp"

#include "nodes/common/settings/node_settings.hpp"
#include "nodes/common/support/config/home_choices.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/files/folder_anchor.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/program/companion_program.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/backup/restore.hpp"
#include "nodes/home/roles/home_folder.hpp"
#include "nodes/home/roles/new_program.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace hearth::cli {
namespace {

bool is_log_damage(const Error& error) {
  return error.code == ErrorCode::log_corrupt || error.code == ErrorCode::log_lost;
}

/// A host program need not ship `hearth`, but every installation has the prober.
std::filesystem::path watched_program(const NodeOptions& node) {
  if (node.is_embedded) {
    return companion_program("hearth-prober");
  }
  std::error_code unknown;
  return std::filesystem::read_symlink("/proc/self/exe", unknown);
}

void set_http_flag(std::vector<std::string>& flags, const seal::Endpoint& address) {
  if (const auto given = std::ranges::find(flags, "--http"); given != flags.end()) {
    flags.erase(given, given + 2);
  }
  flags.insert(flags.end(), {"--http", to_text(address)});
}

/// The options that a new start would give the restored home, on the ports of the `running` one.
Result<HomeOptions> restored_options(const HomeOptions& running) {
  HEARTH_TRY_VALUE(joined, with_joined_settings(home_schema(), running.settings));
  HEARTH_TRY_VALUE(options, home_options_without_media(with_app_settings(joined)));
  options.node = running.node;
  options.http = running.http;
  options.http_may_move = running.http_may_move;
  options.token_file = running.token_file;
  options.is_behind_gateway = running.is_behind_gateway;
  options.service_flags = running.service_flags;
  return options;
}

}  // namespace

HomeRunner::HomeRunner(HomeOptions options, StopSource& stop, HomeObserver observer,
                       HomeNode::AddRoutes add_routes)
    : options_(std::move(options)),
      stop_(stop),
      observer_(std::move(observer)),
      add_routes_(std::move(add_routes)),
      upkeep_({watched_program(options_.node),
               options_.node.is_embedded || options_.node.ready_fd >= 0, observer_.warning, [this] {
                 if (observer_.changed) {
                   observer_.changed(health_route);
                 }
               }}) {}

Result<void> HomeRunner::run() {
  while (true) {
    auto ended = run_node();
    if (is_stopped_) {
      return ended;
    }
    if (ended) {
      options_.node.is_log_read_only = false;
    }
    HEARTH_TRY(ended ? Result<void>() : recover_from(ended.error()));
    if (!is_there(options_.node.data / "role")) {  // The next node would be a new, empty home.
      return folder_is_gone(options_.node.data);
    }
    if (has_joined_.exchange(false)) {
      become_member();
    }
    std::unique_lock lock(ending_mutex_);
    ending_.reset();
    const auto file = std::exchange(restore_from_, {});
    if (const auto change = std::exchange(change_, nullptr)) {
      change(options_);
    }
    const auto narrowed = std::exchange(narrowed_, {});
    lock.unlock();
    if (!narrowed.empty()) {
      follow_narrowed(narrowed);
    }
    if (!file.empty()) {
      restore(file);
    }
    if (std::exchange(has_new_program_, false)) {
      logs::info("home.upgrading", "the home restarts with the program that was installed");
      const auto failure = become_new_program(upkeep_.program(), options_, stop_);
      if (failure.code == ErrorCode::stopping) {
        return {};
      }
      upkeep_.note_failed_start(failure.detail);
    }
  }
}

Result<void> HomeRunner::run_node() {
  std::optional<HomeNode> node;
  auto observer = observer_;
  observer.serving = [&](const HomeAddress& address) { on_serving(*node, address); };
  observer.has_room = [this] {
    if (steady_now() >= write_due_ && end_node({})) {
      logs::info("home.disk_has_room", "the home restarts to accept changes again");
    }
  };
  observer.narrowed = [this](const backup::NarrowedChoice& choice) {
    const std::lock_guard lock(ending_mutex_);
    narrowed_.push_back(choice);
  };
  observer.use = [this](bool is_in_use, bool may_sleep) { upkeep_.note_use(is_in_use, may_sleep); };
  StopSource& stop = *this;
  auto ended = node.emplace(options_, stop, std::move(observer), add_routes_).run();
  end_node(ended);  // A node that is stopped reports the end of its actors as a failure.
  const std::lock_guard lock(serving_mutex_);
  options_.media = std::exchange(chosen_media_, std::nullopt).value_or(options_.media);
  options_.backup_folder = node->pending_backup_folder();
  if (std::exchange(serving_, nullptr) != nullptr) {
    options_.phones.recall();  // The page may have changed these two.
    options_.lan.is_dlna_flag = false;
  }
  return ended;
}

void HomeRunner::on_serving(HomeNode& node, const HomeAddress& address) {
  {
    const std::lock_guard lock(serving_mutex_);
    serving_ = &node;
  }
  observer_.serving(address);
  may_salvage_ = true;
  options_.node.ready_fd = -1;
  // The browser's login belongs to this port.
  if (std::exchange(options_.http.port, address.port) != address.port) {
    set_http_flag(options_.service_flags, options_.http);
  }
  options_.http_may_move = false;
  options_.node.admin.port = address.admin_port;
}

Result<void> HomeRunner::recover_from(const Error& error) {
  if (error.code == ErrorCode::disk_full && !options_.node.is_log_read_only) {
    constexpr Millis pause_min{1000};
    constexpr Millis pause_max = std::chrono::minutes(5);
    const auto now = steady_now();
    const bool is_repeated = write_pause_ > Millis{0} && now < write_due_ + pause_max;
    write_pause_ = is_repeated ? std::min(2 * write_pause_, pause_max) : pause_min;
    write_due_ = now + write_pause_;
    options_.node.is_log_read_only = true;
    logs::warning("home.disk_full", "the home restarts to play without writing until there is room",
                  {{"why", error.detail}});
  } else if (is_log_damage(error) && std::exchange(may_salvage_, false)) {
    const auto salvaged = backup::salvage_log(options_.node.data);
    if (!salvaged) {
      return is_log_damage(salvaged.error())
                 ? error
                 : Error{error.code,
                         error.detail + "; its repair has failed: " + salvaged.error().detail};
    }
    logs::warning("log.repaired", salvaged.value(), {{"why", error.detail}});
    observer_.warning("repaired", salvaged.value());
  } else {
    return error;
  }
  return {};
}

void HomeRunner::become_member() {
  logs::info("home.joined", "the home has joined a server, and restarts as its member");
  auto& node = options_.node;
  node.is_standalone = false;
  node.cluster = node.data / "cluster.toml";
  node.node_list = node.data / "node_list";
}

void HomeRunner::restart_from(std::filesystem::path backup) {
  const std::lock_guard lock(ending_mutex_);
  restore_from_ = std::move(backup);
}

void HomeRunner::restart_with(std::function<void(HomeOptions&)> change) {
  const std::lock_guard lock(ending_mutex_);
  change_ = std::move(change);
}

/// The options were read before the choices were narrowed. A setting that a file or a variable
/// fixes stays, and DLNA and the outside services read their choices at each start.
void HomeRunner::follow_narrowed(const std::vector<backup::NarrowedChoice>& choices) {
  auto values = options_.settings.all();
  for (const auto& narrowed : choices) {
    const auto& choice = *find_choice(narrowed.file);
    const auto is_dropped = [&](const std::filesystem::path& folder) {
      return narrowed.drops(folder) && !std::ranges::contains(options_.fixed_media, folder);
    };
    if (narrowed.file == "media_folders") {
      std::erase_if(options_.media, is_dropped);
    } else if (narrowed.file == "media_roots") {
      std::erase_if(options_.media_roots, is_dropped);
    } else if (narrowed.file == "lan" && !options_.phones.is_given) {
      options_.phones.recall();
    } else if (choice.is_app_setting()) {
      auto& origin = values.at(std::string(choice.setting)).origin;
      origin = fixing_origin(origin).empty() ? app_origin : origin;
    }
  }
  if (!options_.node.is_embedded) {
    options_.settings = with_app_settings(Settings(std::move(values)));
    if (const auto read = home_options_without_media(options_.settings)) {
      options_.follow_symlinks = read.value().follow_symlinks;
      options_.https = read.value().https;
    }
  }
  observer_.media(options_.media);
  observer_.reloaded();
}

void HomeRunner::restore(const std::filesystem::path& file) {
  const auto data = options_.node.data;
  const bool is_new = is_first_run(data);
  const auto report = backup::restore_home({.data = data, .source = file, .is_from_app = true});
  if (report && is_new) {
    if (auto restored = restored_options(options_)) {
      options_ = std::move(restored.value());
    } else {
      observer_.warning("restored", restored.error().detail);
    }
    if (is_there(data / joined_file)) {
      become_member();
    }
  }
  if (report) {
    logs::info("home.restored", "the home restarts from a backup");
    // A home that has run elsewhere since takes its small files from the backup too.
    options_.media = served_folders(data);
    observer_.media(options_.media);
    options_.phones.recall();
    if (is_standalone_home(data)) {
      options_.node.is_standalone = true;
    }
    observer_.reloaded();
  }
  observer_.restored(report);
}

Result<void> HomeRunner::set_media(const std::vector<std::filesystem::path>& media) {
  const std::lock_guard lock(serving_mutex_);
  auto done = serving_ != nullptr
                  ? serving_->set_media(media)
                  : Error{ErrorCode::overloaded, "the home is starting: try again in a moment"};
  if (done) {
    chosen_media_ = media;
    observer_.media(media);
  }
  return done;
}

std::optional<Result<void>> HomeRunner::wait(Millis patience) {
  if (auto own = ending()) {
    return own;
  }
  auto stopped = stop_.wait(patience);
  is_stopped_ = stopped.has_value();
  if (is_stopped_) {
    return stopped;
  }
  poll_upkeep();
  return ending();
}

void HomeRunner::poll_upkeep() {
  const auto& node = options_.node;
  const auto due = upkeep_.poll(node.is_standalone ? std::filesystem::path()
                                                   : node.cluster.parent_path() / "edge");
  if (due == setup::Upkeep::Due::stop) {
    is_stopped_ = end_node({});
  } else if (due == setup::Upkeep::Due::restart && serving_ != nullptr && !observer_.is_busy()) {
    has_new_program_ = end_node({});
  }
}

void HomeRunner::fail(Error error) {
  const bool may_recover = error.code == ErrorCode::disk_full || is_log_damage(error);
  if (end_node(error) && !may_recover) {
    stop_.fail(std::move(error));
  }
}

bool HomeRunner::end_node(Result<void> outcome) {
  const std::lock_guard lock(ending_mutex_);
  const bool is_first = !ending_;
  if (is_first) {
    ending_ = std::move(outcome);
  }
  return is_first;
}

std::optional<Result<void>> HomeRunner::ending() {
  if (has_joined_) {
    end_node({});
  }
  const std::lock_guard lock(ending_mutex_);
  if (!ending_ && (!restore_from_.empty() || change_ || !narrowed_.empty())) {
    ending_ = Result<void>();
  }
  return ending_;
}

}  // namespace hearth::cli
