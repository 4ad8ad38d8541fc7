#include "nodes/common/account/directory_session.hpp"

#include "actors/client/manager_machine.hpp"
#include "actors/roles/roles.hpp"
#include "actors/runtime/placement.hpp"
#include "nodes/common/link/nearest_region.hpp"
#include "nodes/common/process/actor_input.hpp"
#include "nodes/common/process/short_node.hpp"

#include <condition_variable>
#include <mutex>
#include <optional>
#include <utility>

namespace hearth::cli {

namespace {

/// The machine ends a command in time, and says why: only one that is stuck does not.
constexpr Millis grace{1000};

}  // namespace

struct DirectorySession::State {
  std::mutex mutex;
  std::condition_variable_any came;
  std::stop_token stop;
  std::uint64_t asked = 0;
  std::optional<client::AccountAnswer> answer;  ///< To the command `asked`.
  ChainMemory memory;
  ActorInput<client::AccountCommand> input;
  std::optional<ShortNode> node;  // ends first: its actors use the rest

  void take(const client::AccountAnswer& told) {
    const std::lock_guard lock(mutex);
    if (told.id == asked) {  // an answer may come when its asker has given up
      answer = told;
      came.notify_one();
    }
  }
};

DirectorySession::DirectorySession(ChainMemory memory) : state_(std::make_unique<State>()) {
  state_->memory = std::move(memory);
}

DirectorySession::DirectorySession(const seal::Identity& self, Role role,
                                   const seal::NodeList& nodes, ChainMemory memory,
                                   const std::stop_token& stop)
    : DirectorySession(std::move(memory)) {
  state_->stop = stop;
  // A super-peer would answer for a region whose directory is down.
  auto directories = nodes;
  std::erase_if(directories.nodes.edit(),
                [](const auto& node) { return node.role != Role::directory; });
  const auto region = nearest_region(directories, self.id, Millis{1000}, stop);
  state_->node.emplace(self, role, nodes, std::vector{actor({self, nodes, region, {}})});
}

DirectorySession::~DirectorySession() = default;

NodeActor DirectorySession::actor(const Membership& member) {
  auto machine = std::make_shared<client::ManagerMachine>(
      member.self,
      choose_nodes(member.nodes, Role::directory, member.region, member.self.id,
                   client::ManagerMachine::directories_asked),
      state_->memory.pin);
  return node_actor<client::ManagerMachine>(
      std::move(machine),
      [state = state_.get()](const client::AccountAnswer& told) { state->take(told); },
      state_->input.spawned());
}

Result<client::AccountReply> DirectorySession::answer_to(const client::AccountRequest& request,
                                                         Millis budget) {
  std::unique_lock lock(state_->mutex);
  state_->answer.reset();
  state_->input.post({++state_->asked, request, budget});
  const bool in_time = state_->came.wait_for(lock, state_->stop, budget + grace,
                                             [this] { return state_->answer.has_value(); });
  if (!in_time) {
    return Error{ErrorCode::unreachable, "no directory answered in time"};
  }
  auto answer = *std::exchange(state_->answer, std::nullopt);
  if (answer.pin && answer.pin != state_->memory.pin && state_->memory.keep) {
    state_->memory.pin = answer.pin;
    state_->memory.keep(*answer.pin);
  }
  return std::move(answer.answer);
}

}  // namespace hearth::cli
