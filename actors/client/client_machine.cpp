#include "actors/client/client_machine.hpp"

#include "actors/client/home_questions.hpp"
#include "actors/runtime/placement.hpp"
#include "messages/base/probe.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/link/frame.hpp"
#include "messages/relay/relay_messages.hpp"
#include "messages/seal/identity.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace hearth::client {

namespace {

constexpr std::uint32_t tick_timer = 1;
/// A home may take some seconds to attach to a super-peer that has joined, or its session to open.
constexpr std::array<Timer, 3> new_super_peer_timers{
    {{2, Millis{3000}}, {3, Millis{7000}}, {4, Millis{14'000}}}};
constexpr Millis ask_again_after{100};
constexpr Millis tick_least{100};
constexpr Millis question_patience{10'000};
constexpr Millis try_budget{4000};
constexpr Millis survey_patience{3000};
constexpr Millis describe_budget{1500};

}  // namespace

Header ClientMachine::header_to(const NodeId& node, const char* actor) const {
  Header header;
  header.from = {config_.self, name};
  header.to = {node, actor};
  return header;
}

ClientMachine::ClientMachine(Config config) : config_(std::move(config)), known_(config_.pin) {}

Result<void> ClientMachine::recover(const storage::LogReader& log) {
  if (auto recovered = lan_.recover(log); !recovered) {
    return recovered;
  }
  return log.replay(stream, 0, [this](storage::Sequence, BytesView record) -> Result<void> {
    auto event = decode<ClientEvent>(record);
    if (!event) {
      return event.error();
    }
    return apply(event.value());
  });
}

Result<void> ClientMachine::apply(const ClientEvent& event) {
  if (const auto* extended = std::get_if<directory::ChainExtended>(&event)) {
    return known_.apply(extended->events);
  }
  if (const auto* followed = std::get_if<directory::AccountFollowed>(&event)) {
    return granter(followed->account).apply(followed->events);
  }
  if (const auto* account = std::get_if<directory::AccountForgotten>(&event)) {
    granters_.erase(account->account);
    return {};
  }
  if (const auto* forgotten = std::get_if<HomeForgotten>(&event)) {
    homes_.erase(forgotten->home);
    return {};
  }
  const auto& remembered = std::get<HomeRemembered>(event);
  const auto id = seal::node_id_of(remembered.keys.signing);
  auto& home = homes_[id];
  home.name = remembered.name;
  home.owner = remembered.owner;
  home.owner_name = remembered.owner_name;
  if (!home.session || home.session->keys() != remembered.keys) {
    home.session = std::make_unique<HomeSession>(config_.self, remembered.keys,
                                                 [this] { return ++number_last_; });
  }
  return {};
}

void ClientMachine::remember(const ClientEvent& event, ClientEffects& effects) {
  if (auto applied = apply(event); !applied) {
    effects.stop = applied.error();  // it was verified a moment ago
    return;
  }
  effects.appends.push_back({stream, 0, {encode(event)}, {}, {}, 0});
}

ClientEffects ClientMachine::start(Instant now) {
  ClientEffects effects;
  choose_directories(directories_wanted, effects);
  schedule_.used(now);
  advance(now, effects);
  return effects;
}

ClientEffects ClientMachine::step(const NodesListed& input, Instant /*now*/) {
  ClientEffects effects;
  if (input.nodes.revision > 0 && input.nodes.nodes.size() > config_.nodes.nodes.size()) {
    effects.timers.assign(new_super_peer_timers.begin(), new_super_peer_timers.end());
  }
  config_.nodes = input.nodes;
  config_.region = input.region.empty() ? config_.region : input.region;
  choose_directories(directories_wanted, effects);
  return effects;
}

/// All that clients are told: a super-peer drains.
ClientEffects ClientMachine::step(const Delivered& input, Instant now) {
  ClientEffects effects;
  if (unpack<relay::LeaveRelay>(input.envelope)) {
    HEARTH_PROBE(true, "client: a super-peer drains");
    for (auto& [id, home] : homes_) {
      home.session->leave(input.from, now);
    }
    advance(now, effects);
  }
  return effects;
}

ClientEffects ClientMachine::step(const TimerFired& input, Instant now) {
  ClientEffects effects;
  if (input.timer >= new_super_peer_timers.front().timer) {
    for (auto& [id, home] : homes_) {
      home.session->expect_new_super_peer(now);
    }
  }
  if (timer_at_ && *timer_at_ <= now) {
    timer_at_.reset();
  }
  expire_questions(now, effects);
  advance(now, effects);
  return effects;
}

ClientEffects ClientMachine::step(const PeerUp& input, Instant now) {
  ClientEffects effects;
  const auto& peer = input.peer;
  if (peer.role != Role::home) {
    redials_.met(peer);
  }
  if (peer.role == Role::directory) {
    directories_up_.insert_or_assign(peer.node, peer);
    time_.heard(peer.session, peer.wall, now);
    schedule_.ask_by(now);
  } else if (peer.role == Role::super_peer) {
    super_peers_up_.insert_or_assign(peer.node, peer);
  } else if (auto* session = session_of(peer.node); session != nullptr) {
    session->peer_up(peer);
  }
  advance(now, effects);
  return effects;
}

ClientEffects ClientMachine::step(const PeerTime& input, Instant now) {
  time_.heard(input.session, input.wall, now);
  return {};
}

ClientEffects ClientMachine::step(const PeerDown& input, Instant now) {
  ClientEffects effects;
  const auto forget = [&](std::map<NodeId, PeerInfo>& peers) {
    const auto found = peers.find(input.node);
    if (found != peers.end() && found->second.session == input.session) {
      peers.erase(found);
      silent_.erase(input.node);
    }
  };
  forget(directories_up_);
  forget(super_peers_up_);
  time_.lost(input.session);
  for (auto& [id, home] : homes_) {
    home.session->peer_down(input, now);
  }
  advance(now, effects);
  return effects;
}

ClientEffects ClientMachine::step(const Answered& input, Instant now) {
  ClientEffects effects;
  if (const auto answered = reads_.settle(input, directories_here(), now)) {
    on_answer(*answered, now, effects);
  }
  advance(now, effects);
  return effects;
}

void ClientMachine::on_answer(const Answered& input, Instant now, ClientEffects& effects) {
  if (input.token == homes_token_) {
    homes_token_ = 0;
    lists_come_ = input.answer.ok();
    note_membership(input.answer, effects);
    if (input.answer) {
      if (auto listed = unpack<directory::HomesListed>(input.answer.value())) {
        on_homes(std::move(listed.value()), now, effects);
      }
    } else if (input.answer.error().code == ErrorCode::account_closed) {
      known_.is_closed() ? take_listed(now, effects) : fetch_chain(effects);  // which proves it
    }
  } else if (input.token == chain_token_) {
    chain_token_ = 0;
    on_chain(input, {}, now, effects);
  } else if (const auto granter = granter_by_token_.extract(input.token)) {
    on_chain(input, granter.mapped(), now, effects);
  } else if (description_by_token_.contains(input.token)) {
    on_described(input, effects);
  } else if (question_by_token_.contains(input.token)) {
    on_home_answer(input, now, effects);
  } else {
    for (auto& [id, home] : homes_) {
      if (home.session->answered(input, now)) {
        break;
      }
    }
  }
}

ClientEffects ClientMachine::step(const UiQuestion& input, Instant now) {
  ClientEffects effects;
  if (const auto* seen = std::get_if<LanSeen>(&input.question)) {
    on_lan_seen(*seen, now, effects);
    return effects;
  }
  const bool lists_homes = std::holds_alternative<ShowHomes>(input.question);
  schedule_.used(now);
  if (lists_homes || session_of(home_of(input.question)) == nullptr) {
    schedule_.list_needed(lists_come_, now);
  }
  if (waiting_.size() + surveys_.size() >= questions_max) {
    answer(input.id, Error{ErrorCode::overloaded, "too many questions under way"}, effects);
  } else if (lists_homes) {
    surveys_.push_back({input.id, now + survey_patience, {}, {}, {}});
  } else {
    waiting_.emplace(input.id, Waiting{input, now + question_patience, 0, {}});
  }
  advance(now, effects);
  return effects;
}

void ClientMachine::advance(Instant now, ClientEffects& effects) {
  homes_told_ = homes_told_ || (homes_listed_ && granter_by_token_.empty());
  review_directories(now, effects);
  poll_homes(now, effects);
  const auto asked = directory();
  redials_.review(Role::directory, lists_come_ && asked && !silent_.contains(*asked), effects.link);
  const bool is_at_rest = lists_come_ && directory() && is_idle(now);
  for (auto& [id, home] : homes_) {
    home.session->advance(directory(), super_peers_up_, is_at_rest, now, effects);
    home.session->reroute(super_peers_up_, question_by_token_.empty() && surveys_.empty(), now,
                          effects);
  }
  rest(is_at_rest, effects);
  connect_super_peers(effects);
  wish_parking(now, effects);
  std::vector<std::uint64_t> ids;
  for (const auto& [id, waiting] : waiting_) {
    if (waiting.token == 0 && now >= waiting.again_at) {
      ids.push_back(id);
    }
  }
  for (const auto id : ids) {
    if (const auto found = waiting_.find(id); found != waiting_.end()) {
      try_question(found->second, now, effects);
    }
  }
  for (auto& survey : surveys_) {
    advance_survey(survey, now, effects);
  }
  std::erase_if(surveys_, [](const Survey& survey) { return survey.id == 0; });
  search_lan(now, effects);
  hedge_reads(now, effects);
  set_timer(now, effects);
}

void ClientMachine::hedge_reads(Instant now, ClientEffects& effects) {
  const bool is_awaited = !waiting_.empty() || !surveys_.empty();
  for (const auto& ask : effects.asks) {
    reads_.follow(ask, is_awaited, now);
  }
  for (auto& ask : reads_.due(directories_here(), now)) {
    effects.asks.push_back(std::move(ask));
  }
}

/// The link keeps those connected that it was told of, until it is told to let them go.
void ClientMachine::connect_super_peers(ClientEffects& effects) {
  std::set<NodeId> wanted;
  for (const auto& [id, home] : homes_) {
    home.session->add_wanted(super_peers_up_, wanted);
  }
  for (const auto& id : wanted) {
    if (!super_peers_wanted_.contains(id)) {
      effects.link.emplace_back(Dial{id});
    }
  }
  for (const auto& id : super_peers_wanted_) {
    if (!wanted.contains(id)) {
      effects.link.emplace_back(LetGo{id});
    }
  }
  super_peers_wanted_ = std::move(wanted);
}

/// An idle client is one of many: it wakes when something is due, not to see whether it is.
void ClientMachine::set_timer(Instant now, ClientEffects& effects) {
  auto wake = std::min(
      {schedule_.wake_at(homes_token_ == 0 && directory(), now), reads_.wake_at(), lan_.wake_at()});
  for (const auto& [id, home] : homes_) {
    wake = std::min(wake, home.session->wake_at());
  }
  for (const auto& [id, waiting] : waiting_) {
    const bool rests = waiting.token == 0 && waiting.again_at > now;
    wake = std::min(wake, rests ? std::min(waiting.again_at, waiting.deadline) : waiting.deadline);
  }
  for (const auto& survey : surveys_) {
    wake = std::min(wake, survey.deadline);
  }
  if (wake == Instant::max()) {
    return;
  }
  const auto wait = std::max(std::chrono::ceil<Millis>(wake - now), tick_least);
  if (timer_at_ && *timer_at_ <= now + wait) {
    return;  // one that is set already comes no later
  }
  timer_at_ = now + wait;
  effects.timers.push_back({tick_timer, wait});
}

void ClientMachine::try_question(Waiting& waiting, Instant now, ClientEffects& effects) {
  auto* session = session_of(home_of(waiting.question.question));
  const auto id = waiting.question.id;
  if (session == nullptr && homes_told_ && is_list_current(now)) {
    answer(id, Error{ErrorCode::home_unknown, "no such home in this account"}, effects);
    return;
  }
  if (std::holds_alternative<AskObject>(waiting.question.question) &&
      (session == nullptr || !session->carries_objects())) {
    answer(id, Error{ErrorCode::unreachable, "the session carries no objects now"}, effects);
    return;
  }
  if (session == nullptr || !session->up()) {
    return;
  }
  if (!is_understood(waiting.question.question, *session)) {
    const auto code = ErrorCode::home_outdated;
    answer(id, Error{code, std::string(explanation_of(code))}, effects);
    return;
  }
  if (const auto* plan = std::get_if<PlanStream>(&waiting.question.question)) {
    if (auto planned = session->plan(*plan, super_peers_up_, config_.nodes, now)) {
      if (plan->blamed) {
        session->blame(*plan->blamed, super_peers_up_, effects);
      }
      answer(id, Answer{std::move(planned.value())}, effects);
    }
    return;
  }
  waiting.token = ++number_last_;
  question_by_token_[waiting.token] = id;
  const auto left = std::chrono::duration_cast<Millis>(waiting.deadline - now);
  waiting.asked_at = now;
  effects.asks.push_back(
      {waiting.token, session->home(), std::min(try_budget, std::max(left, Millis{1})),
       link::TrafficClass::bulk,
       pack_question(header_to(session->home(), "home"), waiting.question.question)});
}

void ClientMachine::on_home_answer(const Answered& input, Instant now, ClientEffects& effects) {
  const auto id = question_by_token_.extract(input.token).mapped();
  const auto found = waiting_.find(id);
  if (found == waiting_.end()) {
    return;
  }
  if (!input.answer && kind_of(input.answer.error().code) == ErrorKind::transient &&
      !std::holds_alternative<AskObject>(found->second.question.question)) {
    found->second.token = 0;  // every question may be asked again; its deadline ends it
    found->second.found_no_room |= input.answer.error().code == ErrorCode::overloaded;
    HEARTH_PROBE(true, "client: a question is asked again");
    found->second.again_at = now + ask_again_after;
    return;
  }
  if (!input.answer) {
    answer(id, input.answer.error(), effects);
    return;
  }
  const auto& asked = found->second.question.question;
  const auto took = std::chrono::ceil<std::chrono::microseconds>(now - found->second.asked_at);
  const auto* session = session_of(home_of(asked));
  auto read = read_answer(asked, input.answer.value(), session, took);
  if (const auto* listed = read ? std::get_if<HomeAddresses>(&read.value()) : nullptr) {
    lan_.listed(*session, listed->shown, effects);
  }
  answer(id, std::move(read), effects);
}

Error ClientMachine::why_unanswered(const Waiting& waiting) {
  const auto* session = session_of(home_of(waiting.question.question));
  const bool is_there = session != nullptr && session->attached();
  if (is_there && (session->refusal() == ErrorCode::quota_exceeded ||
                   session->refusal() == ErrorCode::account_suspended)) {
    return Error{session->refusal(), std::string(explanation_of(session->refusal()))};
  }
  if (session == nullptr || !session->up()) {
    return Error{ErrorCode::home_offline, "home could not be reached in time"};
  }
  return waiting.found_no_room
             ? Error{ErrorCode::overloaded, "too many questions to this home: ask later"}
             : Error{ErrorCode::timed_out, "home is there and did not answer in time: ask again"};
}

void ClientMachine::expire_questions(Instant now, ClientEffects& effects) {
  std::vector<std::pair<std::uint64_t, Error>> late;
  for (const auto& [id, waiting] : waiting_) {
    if (waiting.deadline <= now) {
      late.emplace_back(id, why_unanswered(waiting));
    }
  }
  for (auto& [id, error] : late) {
    HEARTH_PROBE(true, "client: a question ends unanswered");
    answer(id, std::move(error), effects);
  }
}

void ClientMachine::advance_survey(Survey& survey, Instant now, ClientEffects& effects) {
  if (const auto member = require_not_revoked(); !member) {
    answer(std::exchange(survey.id, 0), member.error(), effects);
    return;
  }
  for (const auto& [id, home] : homes_) {
    if (home.session->up() && survey.asked.insert(id).second) {
      const auto token = ++number_last_;
      description_by_token_[token] = {survey.id, id};
      effects.asks.push_back({token, id, describe_budget, link::TrafficClass::command,
                              pack(header_to(id, "home"), home::DescribeHome{})});
    }
  }
  if (!is_over(survey, now)) {
    return;
  }
  HomesView view;
  for (const auto& [id, home] : homes_) {
    const auto described = survey.views.find(id);
    view.homes.push_back(described == survey.views.end() ? HomeView{id, home.name, false, {}}
                                                         : described->second);
    view.homes.back().name = home.name;
    add_owner(home, view.homes.back());
  }
  answer(std::exchange(survey.id, 0), Answer{std::move(view)}, effects);
}

void ClientMachine::answer(std::uint64_t id, Result<Answer> answer, ClientEffects& effects) {
  waiting_.erase(id);
  effects.commands.push_back({id, std::move(answer)});
}

HomeSession* ClientMachine::session_of(const NodeId& home) {
  const auto found = homes_.find(home);
  return found == homes_.end() ? nullptr : found->second.session.get();
}

std::vector<NodeId> ClientMachine::directories_here() const {
  std::vector<NodeId> here;
  std::copy_if(directories_.begin(), directories_.end(), std::back_inserter(here),
               [this](const auto& id) { return directories_up_.contains(id); });
  std::stable_partition(here.begin(), here.end(),
                        [this](const auto& id) { return !silent_.contains(id); });
  return here;
}

std::optional<NodeId> ClientMachine::directory() const {
  const auto here = directories_here();
  return here.empty() ? std::nullopt : std::optional(here.front());
}

}  // namespace hearth::client
