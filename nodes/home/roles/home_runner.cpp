#include "nodes/home/roles/home_runner.hpp"

#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/backup/restore.hpp"
#include "nodes/home/roles/home_folder.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace hearth::cli {
namespace {

bool is_log_damage(const Error& error) {
  return error.code == ErrorCode::log_corrupt || error.code == ErrorCode::log_lost;
}

}  // namespace

HomeRunner::HomeRunner(HomeOptions options, StopSource& stop, HomeObserver observer,
                       HomeNode::AddRoutes add_routes)
    : options_(std::move(options)),
      stop_(stop),
      observer_(std::move(observer)),
      add_routes_(std::move(add_routes)) {}

Result<void> HomeRunner::run() {
  while (true) {
    auto ended = run_node();
    if (is_stopped_) {
      return ended;
    }
    if (ended) {
      options_.node.is_log_read_only = false;
    } else if (auto recovered = recover_from(ended.error()); !recovered) {
      return recovered;
    }
    if (has_joined_.exchange(false)) {
      become_member();
    }
    std::unique_lock lock(ending_mutex_);
    ending_.reset();
    const auto file = std::exchange(restore_from_, {});
    lock.unlock();
    if (!file.empty()) {
      restore(file);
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
  options_.http.port = address.port;  // The browser's login belongs to this port.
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
    observer_.warning(salvaged.value());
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

void HomeRunner::restore(const std::filesystem::path& file) {
  const auto& data = options_.node.data;
  const auto report = backup::restore_home({data, file});
  if (report) {
    logs::info("home.restored", "the home restarts from a backup");
    // A home that has run elsewhere since takes its small files from the backup too.
    options_.media = served_folders(data);
    options_.phones.recall();
    if (is_standalone_home(data)) {
      options_.node.is_standalone = true;
    }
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
  }
  return done;
}

std::optional<Result<void>> HomeRunner::wait(Millis patience) {
  if (auto own = ending()) {
    return own;
  }
  auto stopped = stop_.wait(patience);
  is_stopped_ = stopped.has_value();
  return is_stopped_ ? stopped : ending();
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
  if (!ending_ && !restore_from_.empty()) {
    ending_ = Result<void>();
  }
  return ending_;
}

}  // namespace hearth::cli
