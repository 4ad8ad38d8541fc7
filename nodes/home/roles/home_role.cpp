#include "messages/seal/random.hpp"
#include "nodes/home/roles/app_settings.hpp"
#include "nodes/home/roles/home_folder.hpp"
#include "nodes/home/roles/home_greeting.hpp"
#include "nodes/home/roles/home_runner.hpp"
#include "nodes/home/roles/roles.hpp"
#include "nodes/home/roles/setup_wiring.hpp"
#include "nodes/home/setup/setup_routes.hpp"

#include <string>
#include <utility>

namespace hearth::cli {
namespace {

/// HomeProcess is the home of `hearth home`, with its greeting and the setup in its page.
class HomeProcess final {
 public:
  HomeProcess(const HomeOptions& options, StopSignals& signals, const AskOutside& ask_outside)
      : prints_link_(options.node.ready_fd < 0),  // A supervisor copies stdout into its log.
        setup_token_(is_set_up_from_elsewhere(options) ? to_text(seal::random_id<NodeId>()) : ""),
        runner_(options, signals, observer(ask_outside),
                [this](const setup::RunningHome& home, http::Router& router) {
                  setup::add_setup_routes(router, home.loop, setup_, setup::user_places());
                  settings_.add_routes(router);
                  auto add = setup::manage_routes(home, setup_, runner_.upkeep());
                  add(router);
                  return add;
                }),
        settings_(options, runner_, setup_),
        setup_(setup_status(options), setup_ports(options, runner_)) {}

  Result<void> run() { return runner_.run(); }

 private:
  HomeObserver observer(const AskOutside& ask_outside) {
    HomeObserver told;
    told.ask_outside = ask_outside;
    told.serving = [this](const HomeAddress& home) { on_serving(home); };
    told.setup_token = [this] { return setup_token(); };
    told.is_busy = [this] { return setup_.status().is_busy(); };
    told.restored = [this](const auto& report) { setup_.on_restored(report); };
    told.reloaded = [this] {
      const auto& options = runner_.options();
      const auto& data = options.node.data;
      settings_.replace(options);
      setup_.on_reloaded(options.media, media_roots(data), is_first_run(data));
    };
    return told;
  }

  void on_serving(const HomeAddress& home) {
    const auto& options = runner_.options();
    if (options.media_origin != "default" && !options.media.empty()) {
      // If this fails, the page offers the setup again.
      static_cast<void>(end_first_run(options.node.data));
    }
    if (std::exchange(is_first_start_, false)) {
      remember_media_roots(options);
    }
    if (prints_link_) {
      forget_replaced_folders(options);
    }
    if (!options.node.is_standalone) {
      setup_.on_serving_as_member();
    }
    if (std::exchange(prints_link_, false)) {
      greet(runner_.node(), options, home, setup_token());
    }
  }

  [[nodiscard]] std::string setup_token() const {
    return !setup_token_.empty() && setup_.status().is_first_run ? setup_token_ : "";
  }

  bool prints_link_;
  bool is_first_start_ = true;
  const std::string setup_token_;
  HomeRunner runner_;
  AppSettings settings_;
  setup::HomeSetup setup_;  ///< Last, because its thread uses the others.
};

}  // namespace

Result<void> run_home(const HomeOptions& options, StopSignals& stop,
                      const AskOutside& ask_outside) {
  return HomeProcess(options, stop, ask_outside).run();
}

}  // namespace hearth::cli
