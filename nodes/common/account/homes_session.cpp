#include "nodes/common/account/homes_session.hpp"

#include "actors/roles/roles.hpp"
#include "messages/home/library_question.hpp"
#include "nodes/common/link/nearest_region.hpp"
#include "nodes/common/process/actor_input.hpp"
#include "nodes/common/process/short_node.hpp"

#include <condition_variable>
#include <mutex>
#include <optional>
#include <utility>
#include <variant>

namespace hearth::cli {

struct HomesSession::State {
  std::mutex mutex;
  std::condition_variable came;
  std::uint64_t asked = 0;
  std::optional<Result<client::Answer>> answer;
  ActorInput<client::UiQuestion> input;
  std::optional<ShortNode> node;  // ends first: its actors use the rest

  void take(client::UiAnswer told) {
    const std::lock_guard lock(mutex);
    if (told.id == asked) {
      answer = std::move(told.answer);
      came.notify_one();
    }
  }
};

HomesSession::HomesSession(const seal::Identity& self, const seal::NodeList& nodes)
    : state_(std::make_unique<State>()) {
  state_->node.emplace(self, Role::client, nodes,
                       std::vector{client_actor({self, nodes, nearest_region(nodes, self.id), {}},
                                                {[state = state_.get()](client::UiAnswer told) {
                                                   state->take(std::move(told));
                                                 },
                                                 state_->input.spawned()})});
}

HomesSession::~HomesSession() = default;

Result<client::Answer> HomesSession::ask(client::Question question, Millis budget) {
  std::unique_lock lock(state_->mutex);
  state_->answer.reset();
  state_->input.post({++state_->asked, std::move(question)});
  if (!state_->came.wait_for(lock, budget, [this] { return state_->answer.has_value(); })) {
    return Error{ErrorCode::unreachable, "no directory answered in time"};
  }
  return *std::exchange(state_->answer, std::nullopt);
}

Result<client::HomesView> HomesSession::show(Millis budget) {
  auto answer = ask(client::ShowHomes{}, budget);
  return answer ? Result<client::HomesView>(std::get<client::HomesView>(answer.value()))
                : answer.error();
}

Result<home::FolderFound> HomesSession::find_folder(const NodeId& home,
                                                    const home::FindFolder& question,
                                                    Millis budget) {
  auto answer = ask(client::AskHome{home, home::share(question)}, budget);
  return answer ? Result<home::FolderFound>(std::get<home::FolderFound>(answer.value()))
                : answer.error();
}

std::optional<bool> HomesSession::choose_originals(const NodeId& home, std::uint64_t share,
                                                   std::optional<bool> originals, Millis budget) {
  const home::LibraryQuestion question{home::AccessQuestion{home::share_choice(share, originals)}};
  const auto answer = ask(client::AskHome{home, home::share(question)}, budget);
  return answer ? home::gives_originals(std::get<home::AccessShown>(answer.value())) : std::nullopt;
}

}  // namespace hearth::cli
