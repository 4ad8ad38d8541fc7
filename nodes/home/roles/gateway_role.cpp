#include "actors/client/client_machine.hpp"
#include "actors/roles/roles.hpp"
#include "nodes/common/account/chain_memory.hpp"
#include "nodes/common/account/directory_session.hpp"
#include "nodes/common/process/actor_input.hpp"
#include "nodes/common/process/node_process.hpp"
#include "nodes/common/support/files/token_file.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/network/runtime_socket.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/common/support/text/json_text.hpp"
#include "nodes/home/gateway/gateway.hpp"
#include "nodes/home/roles/api_login.hpp"
#include "nodes/home/roles/lan_services.hpp"
#include "nodes/home/roles/roles.hpp"

#include <cstdlib>
#include <memory>
#include <string_view>
#include <utility>

namespace hearth::cli {

namespace {

/// A directory that elects a leader meanwhile is waited for.
constexpr Millis account_patience{10'000};

/// The page looks at the account as the gateway, and changes it as the person.
gateway::AccountPort account_port(const NodeId& self, DirectorySession& own,
                                  const PageSigner& signer) {
  return {self,
          [&own](const client::AccountRequest& request) {
            return own.answer_to(request, account_patience);
          },
          signer.id, signer.ask};
}

/// Where the commands of this user find the gateway. They have other ways: it does without.
std::unique_ptr<RuntimeSocket> open_door(const std::string& url, const std::string& token,
                                         const NodeId& id) {
  const auto* runtime = std::getenv("XDG_RUNTIME_DIR");
  auto door = RuntimeSocket::serve(
      runtime_folder(runtime == nullptr ? "" : runtime), "gateway-" + to_text(id).substr(0, 16),
      json_object(
          {{"role", json_text("gateway")}, {"url", json_text(url)}, {"token", json_text(token)}}));
  if (!door) {
    logs::warning("gateway.hidden", "commands need --to or --ready-file to find this gateway",
                  {{"why", door.error().detail}});
    return nullptr;
  }
  return std::move(door.value());
}

/// Logs the first of a run of answers that report this device's revocation.
void log_revocation(const Result<client::Answer>& answer, bool& was_revoked) {
  if (answer && std::holds_alternative<link::ParkingWish>(answer.value())) {
    return;
  }
  const bool is_revoked = !answer && answer.error().detail == client::ClientMachine::revoked_detail;
  if (!std::exchange(was_revoked, is_revoked) && is_revoked) {
    logs::warning("gateway.revoked", client::ClientMachine::revoked_detail, {});
  }
}

}  // namespace

Result<void> run_gateway(const GatewayOptions& options, StopSignals& stop) {
  auto opened = NodeProcess::open(options.node, Role::client, "gateway", {}, stop);
  if (!opened) {
    return opened.error();
  }
  auto& process = *opened.value();
  auto token = load_or_create_token(options.token_file);
  if (!token) {
    return token.error();
  }
  if (token.value().made) {
    logs::info("gateway.token", "made a token, which opens the API",
               {{"path", options.token_file.string()}});
  }
  auto memory = chain_memory_in(process.data());
  if (!memory) {
    return memory.error();
  }
  DirectorySession account(std::move(memory.value()));
  ActorInput<client::UiQuestion> input;
  gateway::GatewayOptions http;
  http.host = options.http.host;
  http.port = options.http.port;
  http.aliases = {options.http_hosts, "gateway.http_hosts (hearth gateway --http-host)"};
  http.token = token.value().text;
  http.capability_secret = capability_secret(process.identity());
  http.post = [&input](client::UiQuestion question) { input.post(std::move(question)); };
  http.account = account_port(process.identity().id, account, options.signer);
  http.is_direct = http.searches_lan = options.is_direct;
  http.ready = [] { return true; };
  http.observer.refused = [&metrics = process.metrics()](std::string_view reason) {
    metrics.count("hearth_http_refused_total", {{"reason", std::string(reason)}});
  };
  std::unique_ptr<LanServices> lan;
  http.extend =
      LanServices::extension(lan, options.lan, process.identity(), "Hearth", process.data());
  auto listening = gateway::Gateway::listen(std::move(http));
  if (!listening) {
    return listening.error();
  }
  auto& gateway = *listening.value();
  process.metrics().observe([&gateway](Metrics& metrics) { gateway.show(metrics); });

  bool was_revoked = false;  // Only the client actor uses it.
  auto started = process.start(
      {client_actor(process.membership(), {[&gateway, &was_revoked](client::UiAnswer answer) {
                                             log_revocation(answer.answer, was_revoked);
                                             gateway.on_answer(std::move(answer));
                                           },
                                           input.spawned()}),
       account.actor(process.membership())});
  if (started) {
    gateway.serve();
    const auto door = open_door("http://" + to_text({options.http.host, gateway.port()}),
                                token.value().text, process.identity().id);
    if (options.node.ready_fd < 0) {  // A supervisor would copy stdout into its log.
      print_login_link("gateway", gateway.login_url());
    }
    started = process.serve({{options.http.host, gateway.port()}});
  }
  process.metrics().stop_observing();
  gateway.stop();
  lan.reset();
  process.stop();
  return started;
}

}  // namespace hearth::cli
