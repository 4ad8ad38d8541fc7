#include "actors/client/manager_machine.hpp"

#include "actors/client/account_decision.hpp"
#include "actors/client/manager_replies.hpp"
#include "messages/base/probe.hpp"
#include "messages/envelope/codec.hpp"

#include <algorithm>
#include <utility>

namespace hearth::client {

namespace {

constexpr std::uint32_t retry_timer = 1;
constexpr std::uint32_t look_timer = 2;  ///< Of what is late.
constexpr Millis retry_period{200};
/// The first retries, one for each directory, follow almost at once.
constexpr Millis quick_retry_period{10};
/// A directory that is not connected after so long is left for the next one: the first time early,
/// then with patience, as all may have much to do.
constexpr Millis first_budget{2300};
constexpr Millis ask_budget{3000};
/// Likewise for a connected one. The link reports when it falls silent, so these only have to catch
/// one that answers pings and nothing else, and can allow for four round trips on a lossy line.
constexpr Millis first_budget_connected{8000};
constexpr Millis ask_budget_connected{15'000};
/// A directory that reaches a leader but cannot act now is asked so often before the next one.
constexpr unsigned refusals_max = 5;
/// The draft may lead the verified chain by at most so many events.
constexpr std::uint64_t draft_lead_max = 16;
/// The time of an own event that was acknowledged and not fetched. Only directories know the time.
constexpr std::int64_t undated = -1;

bool is_transient(const Result<Envelope>& answer) {
  return !answer && kind_of(answer.error().code) == ErrorKind::transient;
}

/// It may never answer.
bool is_silence(ErrorCode code) {
  return code == ErrorCode::timed_out || code == ErrorCode::unreachable ||
         code == ErrorCode::stopping;
}

bool is_read(const Wish& wish) {
  return std::holds_alternative<ListDevices>(wish) || std::holds_alternative<ListEvents>(wish);
}

bool is_recovery(const Wish& wish) {
  return std::holds_alternative<RecoverAccount>(wish);
}

/// Adds the own, acknowledged `event` to `known`, with those before it in `draft`. A manager that
/// forgot it would sign another event of that number if a restore lost it, and so fork the account.
void remember(const directory::SignedEvent& event, const std::optional<chain::ChainFollower>& draft,
              chain::ChainFollower& known) {
  auto events = draft ? draft->after(known.length()) : chain::ChainFollower::Events{};
  const auto last = std::find_if(events.begin(), events.end(),
                                 [&event](const auto& each) { return each.event == event; });
  events.erase(last == events.end() ? events.begin() : last, events.end());
  events.push_back({event, undated});
  for (auto& each : events) {
    each.at_ms = undated;
  }
  static_cast<void>(known.apply(events));  // What does not follow comes with the next fetch.
}

constexpr auto shows_times = [](const auto& waiting) {
  return std::holds_alternative<ListEvents>(waiting.wish);
};
constexpr auto awaits_chain = [](const auto& waiting) {
  return waiting.in_round && !waiting.event;
};

template <class Wishes>
bool has_events(const Wishes& wishes) {
  return std::any_of(wishes.begin(), wishes.end(),
                     [](const auto& each) { return each.event.has_value(); });
}

}  // namespace

void ManagerMachine::ask(std::uint64_t token, Envelope envelope, Effects& effects) {
  const bool is_watched = is_usable(directory());
  const auto first = is_watched ? first_budget_connected : first_budget;
  const auto later = is_watched ? ask_budget_connected : ask_budget;
  effects.asks.push_back({token, directory(), is_patient_ ? later : first,
                          link::TrafficClass::command, std::move(envelope)});
}

ManagerMachine::Effects ManagerMachine::step(const AccountCommand& input, Instant now) {
  Effects effects;
  prefer_nearest(now);
  Trial trial;
  if (input.budget) {
    const auto budget = std::max(*input.budget, Millis{0});
    trial.ends = now + budget;
    effects.timers.push_back({look_timer, budget});
  }
  if (const auto* wish = std::get_if<Wish>(&input.request)) {
    wishes_.push_back({input.id, *wish, trial, false, 0, {}, 0, 0});
    advance(effects);
    return effects;
  }
  const Question question{input.id, std::get<DirectoryQuestion>(input.request), 0, 0, {}, trial};
  if (std::holds_alternative<directory::ChangeAccount>(question.request)) {
    changes_.push_back(question);
    send_changes(effects);
    return effects;
  }
  const auto token = ++token_last_;
  send(token, questions_.emplace(token, question).first->second, effects);
  hedge_reads(now, effects);
  return effects;
}

ManagerMachine::Effects ManagerMachine::step(const Answered& input, Instant now) {
  Effects effects;
  if (const auto answered = reads_.settle(input, directories_in_turn(), now)) {
    on_answer(*answered, effects);
  }
  advance(effects);
  hedge_reads(now, effects);
  return effects;
}

void ManagerMachine::on_answer(const Answered& input, Effects& effects) {
  is_patient_ = is_transient(input.answer);
  refusals_ = is_patient_ ? refusals_ : 0;
  retries_ = is_patient_ ? retries_ : 0;
  const auto waiting = std::find_if(wishes_.begin(), wishes_.end(), [&](const auto& each) {
    return input.token != 0 && each.token == input.token;
  });
  if (waiting != wishes_.end()) {
    waiting->token = 0;
    on_appended(*waiting, input.answer, effects);
  } else if (input.token != 0 && input.token == fetch_token_) {
    fetch_token_ = 0;
    on_fetched(input.answer, effects);
  } else if (questions_.contains(input.token)) {
    on_question(input.token, input, effects);
  }
}

ManagerMachine::Effects ManagerMachine::step(const TimerFired& input, Instant now) {
  Effects effects;
  if (input.timer == look_timer) {
    end_late(now, effects);
  } else {
    try_again(effects);
  }
  advance(effects);
  hedge_reads(now, effects);
  return effects;
}

void ManagerMachine::try_again(Effects& effects) {
  has_timer_ = false;
  is_resting_ = false;
  ++refusals_;
  ++retries_;
  // Another actor of this node may have let go of it.
  effects.link.emplace_back(Dial{directory()});
  for (auto& [token, question] : questions_) {
    if (std::exchange(question.is_due, false)) {
      send(token, question, effects);
    }
  }
  for (auto& waiting : wishes_) {
    if (waiting.event && waiting.token == 0) {
      append(waiting, effects);
    }
  }
}

void ManagerMachine::hedge_reads(Instant now, Effects& effects) {
  for (const auto& ask : effects.asks) {
    if (questions_.contains(ask.token)) {
      reads_.follow(ask, true, now);
    }
  }
  for (auto& ask : reads_.due(directories_in_turn(), now)) {
    effects.asks.push_back(std::move(ask));
  }
  const auto next = reads_.wake_at();
  if (next != std::exchange(hedged_at_, next) && next != Instant::max()) {
    effects.timers.push_back({look_timer, std::chrono::ceil<Millis>(next - now)});
  }
}

void ManagerMachine::rest(Millis pause, Effects& effects) {
  if (!std::exchange(has_timer_, true)) {
    effects.timers.push_back({retry_timer, pause});
  }
}

void ManagerMachine::rest(std::size_t directory, const Error& why, Effects& effects) {
  if (is_silence(why.code) || why.code == ErrorCode::no_quorum || refusals_ >= refusals_max) {
    leave(directory);
  }
  const bool is_quick = why.code != ErrorCode::overloaded && retries_ < directories_asked;
  rest(is_quick ? quick_retry_period : retry_period, effects);
}

// ---- questions to a directory ----

void ManagerMachine::send(std::uint64_t token, Question& question, Effects& effects) {
  ++question.tries;
  question.directory = directory_;
  auto head = header();
  head.request = question.command;
  if (std::holds_alternative<directory::PutAvatar>(question.request) ||
      std::holds_alternative<directory::FetchAvatar>(question.request)) {
    head.to.actor = "avatars";
  }
  ask(token, std::visit([&](const auto& request) { return pack(head, request); }, question.request),
      effects);
}

void ManagerMachine::on_question(std::uint64_t token, const Answered& input, Effects& effects) {
  auto& question = questions_.at(token);
  const bool is_over = !input.answer && input.answer.error().code == ErrorCode::session_ended;
  const bool is_for_nobody = token == session_token_ && changes_.empty();
  if (is_transient(input.answer) && !is_over && !is_for_nobody) {
    question.trial.hindered_by(input.answer.error(), question.command.counter != 0);
    if (token == session_token_) {
      for (auto& waiting : changes_) {
        waiting.trial.hindered_by(input.answer.error(), false);
      }
    }
    rest(question.directory, input.answer.error(), effects);
    question.is_due = true;
    return;
  }
  auto answer = input.answer ? std::visit(AnswerReader{input.answer.value()}, question.request)
                             : Result<AccountReply>(input.answer.error());
  if (token == session_token_) {
    on_session(answer, effects);
  } else if (question.command.counter != 0) {
    on_changed(token, std::move(answer), effects);
  } else {
    effects.commands.push_back({question.id, question.tries, std::move(answer), {}});
    questions_.erase(token);
  }
}

// ---- wishes ----

/// Signs changes on top of the draft without fetching first, which saves two round trips. The
/// directory checks that each event follows its chain, and answers `chain_moved` if not. A refusal
/// needs a chain that is newer than the wish, so it and the changes behind it wait for a round.
void ManagerMachine::extend_draft(Effects& effects) {
  if (has_timer_ || std::any_of(wishes_.begin(), wishes_.end(), shows_times)) {
    return;
  }
  for (auto& waiting : wishes_) {
    if (waiting.event || is_read(waiting.wish)) {
      continue;
    }
    if (!draft_ || draft_->length() >= known_.length() + draft_lead_max ||
        is_recovery(waiting.wish)) {
      return;
    }
    auto decision = decide(waiting.wish, *draft_, self_);
    auto* event = std::get_if<directory::AppendEvent>(&decision);
    if (event == nullptr || !draft_->apply({{event->event, 0}})) {
      return;
    }
    waiting.event = std::move(*event);
    append(waiting, effects);
  }
}

void ManagerMachine::advance(Effects& effects) {
  extend_draft(effects);
  if (is_resting_ || fetch_token_ != 0 || wishes_.empty()) {
    return;
  }
  if (has_events(wishes_)) {
    // Reads need not wait for changes that are unanswered: either order is a correct one.
    const bool may_overlap = draft_ && std::none_of(wishes_.begin(), wishes_.end(), shows_times);
    for (auto& waiting : wishes_) {
      waiting.in_round = may_overlap && is_read(waiting.wish);
    }
    if (std::any_of(wishes_.begin(), wishes_.end(), awaits_chain)) {
      fetch(effects);
    }
  } else {
    // With the recovery key the chain is asked for in another way: a round of its own.
    const bool recovers = is_recovery(wishes_.front().wish);
    bool is_before = true;
    for (auto& waiting : wishes_) {
      is_before =
          is_before && (&waiting == &wishes_.front() || (!recovers && !is_recovery(waiting.wish)));
      waiting.in_round = is_before;
    }
    fetch(effects);
  }
}

void ManagerMachine::fetch(Effects& effects) {
  const auto& events = known_.events();
  if (std::any_of(wishes_.begin(), wishes_.end(), shows_times) &&
      std::any_of(events.begin(), events.end(), [](auto& each) { return each.at_ms == undated; })) {
    known_ = chain::ChainFollower(known_.pin());
  }
  directory::FetchChain request{known_.length(), {}, {}};
  if (const auto* recover = std::get_if<RecoverAccount>(&wishes_.front().wish)) {
    request.recovery = seal::signing_key_of(recover->seed);
    request.proof = directory::sign_recovery_request(self_.id, recover->seed);
  }
  fetch_token_ = ++token_last_;
  fetch_after_ = known_.length();
  fetch_directory_ = directory_;
  ask(fetch_token_, pack(header(), request), effects);
}

void ManagerMachine::on_fetched(const Result<Envelope>& answer, Effects& effects) {
  if (std::none_of(wishes_.begin(), wishes_.end(), awaits_chain)) {
    return;  // all that it was for are over
  }
  if (is_transient(answer)) {
    for (auto& waiting : wishes_) {
      waiting.trial.hindered_by(answer.error(), false);
    }
    is_resting_ = true;
    rest(fetch_directory_, answer.error(), effects);
    return;
  }
  if (!answer) {
    const bool is_in_none =
        answer.error().code == ErrorCode::device_unknown && known_.chain() == nullptr;
    is_in_none ? decide_round(effects) : end_round(answer.error(), effects);
    return;
  }
  const auto page = unpack<directory::ChainPage>(answer.value());
  page ? take(page.value(), effects) : end_round(page.error(), effects);
}

void ManagerMachine::take(const directory::ChainPage& page, Effects& effects) {
  auto fresh = known_.fresh(page);
  if (auto applied = fresh ? known_.apply(fresh.value()) : Result<void>(fresh.error()); !applied) {
    end_round(applied.error(), effects);
    return;
  }
  if (page.length < fetch_after_ || (page.length == known_.length() && known_.is_behind_pin())) {
    // After a restore no home may have these. If they are taken, the next command succeeds.
    for (const auto& lost : known_.after(page.length)) {
      ask(++token_last_, pack(header(), directory::AppendEvent{lost.event, {}}), effects);
    }
    end_round({ErrorCode::chain_forked, "the directories tell less than was verified before"},
              effects);
    return;
  }
  const bool is_withheld = fresh.value().empty() && page.length > known_.length();
  const bool is_still_there = moved_at_ == known_.length();  // what moved is on its way
  moved_at_.reset();
  if (is_withheld || is_still_there) {
    is_resting_ = true;
    if (is_withheld) {
      leave(fetch_directory_);
    }
    rest(retry_period, effects);
  } else if (page.length > known_.length()) {
    fetch(effects);
  } else {
    decide_round(effects);
  }
}

/// What is read is what was fetched. What only holds with events of this round waits for the next.
void ManagerMachine::decide_round(Effects& effects) {
  if (has_events(wishes_)) {
    for (auto at = wishes_.begin(); at != wishes_.end();) {
      const auto& waiting = *at++;
      if (waiting.in_round && is_read(waiting.wish)) {
        auto decision = decide(waiting.wish, known_, self_);
        finish(waiting.id, std::move(std::get<Result<AccountReply>>(decision)), effects);
      }
    }
    return;
  }
  auto draft = known_;
  bool is_ahead = false;
  bool is_whole = known_.chain() != nullptr && !known_.is_behind_pin();
  const bool takes_late = may_take_late();
  for (auto at = wishes_.begin(); at != wishes_.end() && (at->in_round || takes_late);) {
    auto& waiting = *at++;
    const bool reads = is_read(waiting.wish);
    auto decision = decide(waiting.wish, reads ? known_ : draft, self_);
    if (auto* answer = std::get_if<Result<AccountReply>>(&decision)) {
      if (!waiting.in_round) {
        break;  // it would be of before the question
      }
      if (reads || !is_ahead) {
        finish(waiting.id, std::move(*answer), effects);
      }
      continue;
    }
    waiting.in_round = true;
    waiting.event = std::move(std::get<directory::AppendEvent>(decision));
    is_ahead = draft.apply({{waiting.event->event, 0}}).ok();
    is_whole = is_whole && is_ahead && !is_recovery(waiting.wish);
    append(waiting, effects);
  }
  draft_ = is_whole ? std::optional(std::move(draft)) : std::nullopt;
}

/// Wishes that came while the chain was on its way: whether an event still follows is judged where
/// it is appended. Reads among them would wait for those events: then all wait for the next round.
bool ManagerMachine::may_take_late() const {
  return known_.chain() != nullptr &&
         std::none_of(wishes_.begin(), wishes_.end(), [](const Waiting& each) {
           return is_recovery(each.wish) || (!each.in_round && is_read(each.wish));
         });
}

void ManagerMachine::append(Waiting& waiting, Effects& effects) {
  ++waiting.appends;
  waiting.token = ++token_last_;
  waiting.directory = directory_;
  ask(waiting.token, pack(header(), *waiting.event), effects);
}

void ManagerMachine::on_appended(Waiting& waiting, const Result<Envelope>& answer,
                                 Effects& effects) {
  if (is_transient(answer)) {
    waiting.trial.hindered_by(answer.error(), true);
    rest(waiting.directory, answer.error(), effects);  // the same event again: it is applied once
    return;
  }
  if (!answer) {
    draft_.reset();
  }
  if (!answer && answer.error().code == ErrorCode::chain_moved) {
    HEARTH_PROBE(true, "client: the account has changed meanwhile");
    waiting.event.reset();
    waiting.in_round = false;
    moved_at_ = known_.length();
    return;
  }
  // The event that opens the account has to be sent again, and this one overtook it.
  const bool is_early = !answer && answer.error().code == ErrorCode::device_unknown &&
                        known_.chain() == nullptr && !is_recovery(waiting.wish) &&
                        !std::holds_alternative<CreateAccount>(waiting.wish);
  HEARTH_PROBE(is_early, "client: an event comes before its account");
  if (is_early) {
    waiting.event.reset();
    return;
  }
  const bool extends = answer && known_.chain() != nullptr && !is_recovery(waiting.wish) &&
                       !std::holds_alternative<CloseAccount>(waiting.wish);
  const auto event = waiting.event->event;
  finish(waiting.id,
         answer ? reply_in<directory::EventAppended>(answer.value())
                : Result<AccountReply>(answer.error()),
         effects);
  if (extends) {
    remember(event, draft_, known_);
  }
}

void ManagerMachine::end_round(const Error& error, Effects& effects) {
  draft_.reset();
  for (auto at = wishes_.begin(); at != wishes_.end();) {
    if (const auto& waiting = *at++; awaits_chain(waiting)) {
      finish(waiting.id, error, effects);
    }
  }
}

}  // namespace hearth::client
