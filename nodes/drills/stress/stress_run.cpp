#include "nodes/drills/stress/stress_run.hpp"

#include "messages/base/result.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/program/descriptors.hpp"
#include "nodes/drills/stress/load.hpp"
#include "nodes/drills/stress/server_watch.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <future>
#include <utility>

namespace hearth::stress {
namespace {

constexpr Millis poll_period{50};
constexpr Millis setup_progress_period{5000};
constexpr Millis load_progress_period{60'000};
constexpr Millis wind_down_budget{20'000};

double seconds_since(Instant then) {
  return std::chrono::duration<double>(http::EventLoop::now() - then).count();
}

home::StreamServerOptions stream_options(const Plan& plan) {
  home::StreamServerOptions options;
  options.threads = 1;
  options.streams_max += 2 * std::size_t{plan.clients};
  return options;
}

/// Run holds the threads of one run, and steers its load from the caller's thread.
class Run {
 public:
  Run(const Plan& plan, const TrackSet& tracks, const FetchedCluster& cluster,
      const std::vector<SocketAddress>& sources)
      : host_(loop_, cluster, sources),
        stream_server_(stream_options(plan)),
        context_{plan, tracks, loop_, host_, stream_server_, data_pool_, tally_} {
    loop_.start();
  }
  Run(const Run&) = delete;
  Run& operator=(const Run&) = delete;
  ~Run() {
    on_loop([this] { load_.reset(); });
    loop_.stop();
    data_pool_.stop();
  }

  /// Returns false if it was interrupted.
  Result<bool> set_up(const Households& households, StopSource& stop, const Progress& progress) {
    on_loop([&] { load_.emplace(context_, households); });
    auto next_progress = http::EventLoop::now() + setup_progress_period;
    while (!on_loop([this] { return load_->is_set_up() && !load_->failure(); })) {
      if (stop.wait(poll_period)) {
        return false;
      }
      if (const auto failure = on_loop([this] { return load_->failure(); })) {
        tell_shortage(progress);
        return *failure;
      }
      if (http::EventLoop::now() >= next_progress) {
        next_progress += setup_progress_period;
        progress(on_loop([this] { return setup_text(); }));
        tell_shortage(progress);
      }
    }
    return true;
  }

  /// Returns false if it was interrupted.
  bool hold(StopSource& stop, const Progress& progress) {
    const auto began = http::EventLoop::now();
    const auto end = began + context_.plan.duration;
    on_loop([this] { load_->start_clients(); });
    progress("running");
    for (auto next = began + load_progress_period;; next += load_progress_period) {
      const auto until = std::min(next, end);
      for (auto now = http::EventLoop::now(); now < until; now = http::EventLoop::now()) {
        if (stop.wait(std::chrono::ceil<Millis>(until - now))) {
          return false;
        }
      }
      if (until == end) {
        return true;
      }
      progress(on_loop([&] {
        return fmt::format("{:.0f} min: {} homes attached, {} streams played, {} errors",
                           seconds_since(began) / 60, tally_.homes_attached, tally_.streams.played,
                           tally_.error_count());
      }));
      tell_shortage(progress);
    }
  }

  /// A further signal ends the wait for what is under way.
  Tally finish(StopSource& stop) {
    on_loop([this] { load_->wind_down(); });
    const auto end = http::EventLoop::now() + wind_down_budget;
    while (on_loop([this] { return load_->is_busy(); }) && http::EventLoop::now() < end) {
      if (stop.wait(poll_period)) {
        break;
      }
    }
    return on_loop([this] {
      load_.reset();
      return tally_;
    });
  }

 private:
  template <class Task>
  std::invoke_result_t<Task> on_loop(Task task) {
    const auto packaged =
        std::make_shared<std::packaged_task<std::invoke_result_t<Task>()>>(std::move(task));
    auto result = packaged->get_future();
    loop_.post([packaged] { (*packaged)(); });
    return result.get();
  }

  /// Tells it again only when the lag has grown.
  void tell_shortage(const Progress& progress) {
    const auto text = on_loop([this] { return shortage_text(tally_); });
    if (std::exchange(shortage_told_, text) != text) {
      progress(text);
    }
  }

  [[nodiscard]] std::string setup_text() const {
    return fmt::format("{} of {} homes attached{}", tally_.homes_attached, context_.plan.homes,
                       load_->is_throttled() ? "; waiting, because a directory creates only 100 "
                                               "accounts for one address in ten minutes"
                                             : "");
  }

  DataPool data_pool_{Role::client};  ///< Outlives the connections that the loop still holds.
  http::EventLoop loop_;
  NodeHost host_;
  home::StreamServer stream_server_;
  Tally tally_;
  LoadContext context_;
  std::optional<Load> load_;
  std::string shortage_told_;
};

Result<std::unique_ptr<DataFolder>> open_state(const std::filesystem::path& path) {
  auto folder = DataFolder::open(path, "stress");
  if (!folder && folder.error().code == ErrorCode::in_use) {
    return Error{ErrorCode::in_use,
                 fmt::format("another run uses the accounts of {}: wait for it, or give this run "
                             "its own folder with --state",
                             path.string())};
  }
  return folder;
}

/// What a run needs besides its plan.
struct Prepared {
  std::vector<SocketAddress> sources;
  std::unique_ptr<DataFolder> state;
  Households households;
};

Result<Prepared> prepare(const Plan& plan, const Target& target, ServerWatch& watch) {
  const auto& nodes = target.cluster.nodes.list;
  HEARTH_TRY(check_plan(plan, nodes, descriptor_limit()));
  HEARTH_TRY_VALUE(regions, choose_regions(plan, nodes));
  HEARTH_TRY_VALUE(sources, choose_sources(plan, nodes));
  HEARTH_TRY(watch.read_baseline());
  HEARTH_TRY_VALUE(state, open_state(target.state));
  HEARTH_TRY_VALUE(keys, state->load_or_create_identity());
  return Prepared{std::move(sources),
                  std::move(state),
                  {plan, keys.signing_seed, target.invitation, std::move(regions)}};
}

}  // namespace

Result<Report> run_stress(const Plan& plan, const Target& target, StopSource& stop,
                          const Progress& progress) {
  ServerWatch watch(target.metrics_urls);
  HEARTH_TRY_VALUE(prepared, prepare(plan, target, watch));
  TrackSet tracks(target.state / "tracks");
  HEARTH_TRY(tracks.write(plan.stream_bytes));
  Report report;
  report.homes = plan.homes;
  report.clients = plan.clients;
  Run run(plan, tracks, target.cluster, prepared.sources);
  progress(fmt::format("setting up {} homes in the cluster {}", plan.homes,
                       target.cluster.cluster.name));
  const auto began = http::EventLoop::now();
  HEARTH_TRY_VALUE(is_set_up, run.set_up(prepared.households, stop, progress));
  report.setup_seconds = seconds_since(began);
  report.interrupted = !is_set_up;
  if (!report.interrupted) {
    watch.start(std::clamp(plan.duration / 60, Millis{500}, Millis{10'000}));
    report.interrupted = !run.hold(stop, progress);
    report.seconds = seconds_since(began) - report.setup_seconds;
  }
  watch.finish(report);
  report.tally = run.finish(stop);
  return report;
}

}  // namespace hearth::stress
