#pragma once
// The processes that Hearth consists of, each as a function that returns when it was asked to
// stop. Options are checked for their form; files are not opened yet. Logs have been started.
//
// Every function opens the data folder, binds its ports, announces itself on `ready_fd` once it
// serves, and waits on `stop`. Errors end the process with `exit_code_of`: `in_use` (a port, the
// data folder), `wrong_role`, `format_newer`, `not_readable`, `disk_full`, `log_lost`, …

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"
#include "messages/seal/endpoint.hpp"
#include "nodes/common/account/page_signer.hpp"
#include "nodes/common/process/node_options.hpp"
#include "nodes/common/support/network/outside_port.hpp"
#include "nodes/common/support/program/stop_signals.hpp"
#include "nodes/home/roles/home_settings.hpp"
#include "nodes/home/roles/lan_options.hpp"

#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::cli {

struct GatewayOptions {
  NodeOptions node;
  seal::Endpoint http;
  std::vector<std::string> http_hosts;  ///< Further names of `http`.
  std::filesystem::path token_file;     ///< Holds the token, mode 0600.
  PageSigner signer;
  LanOptions lan;
  bool is_direct = true;  ///< False: every stream uses a relay.
};

[[nodiscard]] Result<void> run_home(const HomeOptions& options, StopSignals& stop,
                                    const AskOutside& ask_outside);
[[nodiscard]] Result<void> run_gateway(const GatewayOptions& options, StopSignals& stop);

}  // namespace hearth::cli
