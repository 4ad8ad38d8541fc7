// ManagerMachine: changes that nobody signs. They go out in a session, each under a counter of its
// own, so that a directory does one that comes again only once.

#include "actors/client/manager_machine.hpp"
#include "messages/base/probe.hpp"
#include "messages/seal/random.hpp"

#include <algorithm>
#include <utility>

namespace hearth::client {

void ManagerMachine::open_session(Effects& effects) {
  session_ = seal::random_id<SessionId>();
  session_token_ = ++token_last_;
  counter_last_ = 0;
  const Question question{0, directory::LogIn{session_, {}, {}}, 0, 0};
  send(session_token_, questions_.emplace(session_token_, question).first->second, effects);
}

/// Who may not change the account hears that for each of its changes.
void ManagerMachine::on_session(const Result<AccountReply>& answer, Effects& effects) {
  questions_.erase(std::exchange(session_token_, 0));
  if (answer) {
    send_changes(effects);
    return;
  }
  session_ = {};
  for (const auto& question : std::exchange(changes_, {})) {
    effects.commands.push_back({question.id, 1, answer.error(), {}});
  }
}

void ManagerMachine::send_changes(Effects& effects) {
  if (session_token_ != 0 || changes_.empty()) {
    return;
  }
  if (session_.is_zero()) {
    open_session(effects);
    return;
  }
  // By token, and so by counter.
  const auto oldest = std::find_if(questions_.begin(), questions_.end(), [this](const auto& each) {
    return each.second.command.session == session_;
  });
  const auto first =
      oldest == questions_.end() ? counter_last_ + 1 : oldest->second.command.counter;
  while (!changes_.empty() && counter_last_ + 1 < first + limits::session_commands_max) {
    auto question = std::move(changes_.front());
    changes_.pop_front();
    question.command = {session_, ++counter_last_};
    const auto token = ++token_last_;
    send(token, questions_.emplace(token, std::move(question)).first->second, effects);
  }
}

/// Where the session has ended nothing was done now, and what was sent once never was.
void ManagerMachine::on_changed(std::uint64_t token, Result<AccountReply> answer,
                                Effects& effects) {
  auto question = std::move(questions_.extract(token).mapped());
  const bool is_over = !answer && answer.error().code == ErrorCode::session_ended;
  HEARTH_PROBE(is_over, "client: a session of changes has ended");
  if (is_over && question.command.session == session_) {
    session_ = {};
  }
  if (is_over && question.tries == 1) {
    changes_.push_front({question.id, std::move(question.request), 0, 0, {}, question.trial});
    send_changes(effects);
    return;
  }
  if (is_over) {
    answer = Error{ErrorCode::outcome_unknown, "look whether the account is as it should be"};
  }
  effects.commands.push_back({question.id, question.tries, std::move(answer), {}});
  send_changes(effects);
}

}  // namespace hearth::client
