#include "nodes/roles/api_login.hpp"
#include "nodes/roles/home_node.hpp"
#include "nodes/roles/roles.hpp"

namespace hearth::cli {

Result<void> run_home(const HomeOptions& options, StopSignals& stop) {
  HomeObserver observer;
  if (options.node.ready_fd < 0) {  // A supervisor would copy stdout into its log.
    observer.serving = [](const HomeAddress& home) { print_login_link("home", home.login_link); };
  }
  return HomeNode(options, stop, observer).run();
}

}  // namespace hearth::cli
