#include "nodes/home/roles/device_gateway.hpp"

#include "actors/client/client_machine.hpp"
#include "actors/roles/roles.hpp"
#include "messages/seal/random.hpp"
#include "nodes/common/account/questions.hpp"
#include "nodes/common/link/nearest_region.hpp"
#include "nodes/common/process/actor_input.hpp"
#include "nodes/common/process/short_node.hpp"
#include "nodes/home/gateway/gateway.hpp"

#include <csignal>
#include <fmt/format.h>
#include <optional>
#include <utility>
#include <vector>

namespace hearth::cli {

struct DeviceGateway::State {
  explicit State(account::OwnDevice device) : own(std::move(device)), directories(own.memory) {}

  account::OwnDevice own;
  std::string token = to_text(seal::random_id<NodeId>());
  DirectorySession directories;
  ActorInput<client::UiQuestion> input;
  std::unique_ptr<gateway::Gateway> http;
  std::optional<ShortNode> node;  // Destroyed first, because its actors use the other members.
};

DeviceGateway::DeviceGateway(account::OwnDevice own)
    : state_(std::make_unique<State>(std::move(own))) {}

DeviceGateway::~DeviceGateway() {
  if (state_->http) {
    state_->http->stop();
  }
}

Result<std::unique_ptr<DeviceGateway>> DeviceGateway::start(const account::Places& places) {
  HEARTH_TRY_VALUE(own, account::open_device(places));
  std::unique_ptr<DeviceGateway> started(new DeviceGateway(std::move(own)));
  // Commands treat SIGPIPE as "the reader has seen enough". The new threads inherit this mask, so
  // that a broken socket cannot be mistaken for that.
  sigset_t broken_pipe;
  sigset_t before;
  sigemptyset(&broken_pipe);
  sigaddset(&broken_pipe, SIGPIPE);
  ::pthread_sigmask(SIG_BLOCK, &broken_pipe, &before);
  const auto served = started->serve();
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
  HEARTH_TRY(served);
  return started;
}

Result<void> DeviceGateway::serve() {
  auto& state = *state_;
  const auto& self = state.own.identity;
  const auto ask = [&state](const client::AccountRequest& request) {
    return state.directories.answer_to(request, account::patience);
  };
  gateway::GatewayOptions options;
  options.port = 0;
  options.token = state.token;
  options.capability_secret = seal::random_secret();
  options.post = [&state](client::UiQuestion question) { state.input.post(std::move(question)); };
  options.account = {self.id, ask, [id = self.id] { return id; }, ask};
  HEARTH_TRY_VALUE(listening, gateway::Gateway::listen(std::move(options)));
  state.http = std::move(listening);

  const Membership member{self, state.own.nodes, nearest_region(state.own.nodes, self.id), {}};
  auto homes = node_actor<client::ClientMachine>(
      std::make_shared<client::ClientMachine>(client::ClientMachine::Config{
          self.id, member.region, member.nodes, state.own.memory.pin}),
      [&state](client::UiAnswer answer) { state.http->on_answer(std::move(answer)); },
      state.input.spawned());
  state.node.emplace(self, Role::client, member.nodes,
                     std::vector{std::move(homes), state.directories.actor(member)});
  state.http->serve();
  HEARTH_TRY(account::own_account(state.directories));
  return {};
}

std::string DeviceGateway::url() const {
  return fmt::format("http://127.0.0.1:{}", state_->http->port());
}

const std::string& DeviceGateway::token() const {
  return state_->token;
}

}  // namespace hearth::cli
