#include "actors/client/manager_machine.hpp"
#include "messages/base/probe.hpp"

#include <algorithm>
#include <utility>

namespace hearth::client {

namespace {

/// Ranks the errors of a command's attempts. The highest is the most informative, and is reported.
int weight_of(ErrorCode why) {
  return why == ErrorCode::outcome_unknown ? 2 : why == ErrorCode::no_quorum ? 1 : 0;
}

}  // namespace

/// Records a failed attempt. Without an answer a change has an unknown outcome; a read timed out.
void ManagerMachine::Trial::hindered_by(const Error& error, bool is_change) {
  const bool is_silence =
      error.code == ErrorCode::timed_out || error.code == ErrorCode::outcome_unknown;
  const auto unanswered = is_change ? ErrorCode::outcome_unknown : ErrorCode::timed_out;
  const auto code = is_silence ? unanswered : error.code;
  why = weight_of(code) >= weight_of(why) ? code : why;
}

/// Fails the commands whose deadline has passed. Answers that still arrive for them are ignored.
void ManagerMachine::end_late(Instant now, Effects& effects) {
  std::vector<std::pair<std::uint64_t, Error>> late;
  for (const auto& waiting : wishes_) {
    if (waiting.trial.ends <= now) {
      late.emplace_back(waiting.id, waiting.trial.outcome(waiting.token != 0));
    }
  }
  for (auto& [id, why] : late) {
    HEARTH_PROBE(true, "client: a command ends unanswered");
    draft_.reset();
    finish(id, std::move(why), effects);
  }
  const auto ends = [&](const Question& question, bool is_under_way) {
    if (question.trial.ends > now) {
      return false;
    }
    const auto why = question.trial.outcome(is_under_way && question.command.counter != 0);
    effects.commands.push_back({question.id, std::max(question.tries, 1U), why, {}});
    return true;
  };
  std::erase_if(changes_, [&](const auto& each) { return ends(each, false); });
  std::erase_if(questions_,
                [&](const auto& each) { return ends(each.second, !each.second.is_due); });
}

void ManagerMachine::finish(std::uint64_t id, Result<AccountReply> answer, Effects& effects) {
  const auto waiting = std::find_if(wishes_.begin(), wishes_.end(),
                                    [id](const auto& each) { return each.id == id; });
  // Return no pin (checkpoint of the verified account chain) that is older than the stored one.
  const bool has_pin = known_.chain() != nullptr && !known_.is_behind_pin();
  const auto pin = has_pin ? std::optional(known_.pin()) : std::nullopt;
  effects.commands.push_back({id, std::max(waiting->appends, 1U), std::move(answer), pin});
  wishes_.erase(waiting);
}

}  // namespace hearth::client
