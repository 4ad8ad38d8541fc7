#include "nodes/home/roles/home_account.hpp"

#include "actors/chain/account_chain.hpp"
#include "messages/base/user_folders.hpp"
#include "nodes/common/account/page_signer.hpp"
#include "nodes/common/account/questions.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/home/roles/api_login.hpp"

#include <algorithm>

namespace hearth::cli {
namespace {

Error no_device_here() {
  return {ErrorCode::not_allowed,
          "no device of this home's account is on this PC: manage the account where it was "
          "created, or run `hearth pair --new --kind manager --join INVITATION` here"};
}

/// Asks as the device in `places`, provided that it is in the account of `home`.
Result<client::AccountReply> ask_beside(const NodeId& home, const account::Places& places,
                                        const client::AccountRequest& request) {
  if (!is_there(std::filesystem::path(places.data) / "identity")) {
    return no_device_here();
  }
  HEARTH_TRY_VALUE(own, account::open_device(places));
  auto session = account::quiet_session_of(own, places.stop);
  auto listed = session.ask<client::DevicesListed>(client::ListDevices{}, account::patience);
  if (!listed) {
    return listed.error().code == ErrorCode::device_unknown ? no_device_here() : listed.error();
  }
  const auto& devices = listed.value().devices;
  if (std::none_of(devices.begin(), devices.end(),
                   [&home](const auto& device) { return chain::id_of(device) == home; })) {
    return no_device_here();
  }
  const auto* wish = std::get_if<client::Wish>(&request);
  if (wish != nullptr && std::holds_alternative<client::ListDevices>(*wish)) {
    return client::AccountReply(std::move(listed.value()));
  }
  return session.answer_to(request, account::patience);
}

}  // namespace

std::filesystem::path manager_folder(const HomeOptions& options) {
  if (!options.manager.empty()) {
    return options.manager;
  }
  if (auto own = options.node.data / "manager"; options.node.is_embedded || is_there(own)) {
    return own;
  }
  const std::filesystem::path chosen = process_variable("HEARTH_CLIENT_DATA");
  return chosen.empty() ? account::usual_folder() : chosen;
}

bool page_may_sign(const HomeOptions& options) {
  return !options.manager.empty() || is_local_page(options.http, options.http_hosts);
}

std::optional<gateway::AccountPort> home_account_port(const HomeOptions& options,
                                                      const NodeId& home,
                                                      const std::stop_token& stop) {
  if (options.node.is_standalone || !page_may_sign(options)) {
    return std::nullopt;
  }
  const account::Places places{manager_folder(options), options.node.cluster,
                               options.node.node_list, "", stop};
  const auto ask = [home, places](const client::AccountRequest& request) {
    return ask_beside(home, places, request);
  };
  return gateway::AccountPort{home, ask, account::signer_in(places).id, ask};
}

}  // namespace hearth::cli
