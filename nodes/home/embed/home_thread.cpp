#include "nodes/home/embed/home_thread.hpp"

#include "nodes/home/backup/damage.hpp"
#include "nodes/home/embed/host_boundary.hpp"
#include "nodes/home/roles/home_folder.hpp"
#include "nodes/home/roles/setup_wiring.hpp"

#include <utility>

namespace hearth::embed {

HomeThread::HomeThread(cli::HomeOptions options, bool is_managed, cli::HomeObserver observer,
                       Failed failed)
    : is_managed_(is_managed) {
  observer.serving = [this, serving = observer.serving](const cli::HomeAddress& address) {
    serving(address);
    settle_start({});
  };
  thread_ = start_masked([this, wanted = std::move(options), told = std::move(observer),
                          on_failure = std::move(failed)](const std::stop_token& /*stop*/) {
    run(wanted, told, on_failure);
  });
}

HomeThread::~HomeThread() {
  stop_.request_stop();
  thread_.join();
}

void HomeThread::make_node(const cli::HomeOptions& options, cli::HomeObserver observer) {
  StopSource& stop = *this;
  if (!is_managed_) {
    node_.emplace(options, stop, std::move(observer),
                  [this, data = options.node.data](const auto& home, http::Router& router) {
                    setup::add_health_route(router, home, data, node_->upkeep());
                    return setup::RouteAdder();
                  });
    return;
  }
  observer.setup_token = [] { return std::string(); };  // There is no first run.
  observer.media = [this, tell = observer.media](const setup::Folders& folders) {
    setup_->on_folders(folders);
    tell(folders);
  };
  observer.restored = [this](const auto& report) { setup_->on_restored(report); };
  observer.reloaded = [this, data = options.node.data] {
    setup_->on_reloaded(node_->options().media, cli::media_roots(data), false);
  };
  node_.emplace(options, stop, std::move(observer),
                [this](const setup::RunningHome& home, http::Router& router) {
                  auto add = setup::manage_routes(home, *setup_, node_->upkeep());
                  add(router);
                  return add;
                });
  setup_.emplace(cli::setup_status(options), cli::setup_ports(options, *node_));
}

void HomeThread::run(const cli::HomeOptions& options, cli::HomeObserver observer,
                     const Failed& failed) {
  const auto data = options.node.data;
  auto ended = catching([&]() -> Result<void> {
    HEARTH_TRY(check_free_descriptors());
    make_node(options, std::move(observer));
    return node_->run();
  });
  {
    const std::lock_guard lock(node_mutex_);
    setup_.reset();
    node_.reset();
  }
  if (!ended) {
    ended = catching([&] { return Result<void>(backup::with_damage_remedy(ended.error(), data)); });
  }
  if (!settle_start(ended) && !ended) {
    failed(ended.error());
  }
}

bool HomeThread::settle_start(const Result<void>& outcome) {
  const std::lock_guard lock(mutex_);
  if (start_) {
    return false;
  }
  start_ = outcome;
  changed_.notify_all();
  return true;
}

Result<void> HomeThread::started() {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [this] { return start_.has_value(); });
  return *start_;
}

std::optional<Result<void>> HomeThread::set_media(const std::vector<std::filesystem::path>& media) {
  const std::lock_guard lock(node_mutex_);
  if (!node_) {
    return std::nullopt;
  }
  return run_masked([&] { return node_->set_media(media); });
}

std::optional<Result<void>> HomeThread::wait(Millis patience) {
  std::unique_lock lock(mutex_);
  if (changed_.wait_for(lock, token(), patience, [this] { return error_.has_value(); })) {
    return Result<void>(*error_);
  }
  return stop_.stop_requested() ? std::optional(Result<void>()) : std::nullopt;
}

void HomeThread::fail(Error error) {
  const std::lock_guard lock(mutex_);
  if (!error_) {
    error_ = std::move(error);
  }
  changed_.notify_all();
}

}  // namespace hearth::embed
