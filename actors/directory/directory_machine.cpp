#include "actors/directory/directory_machine.hpp"

#include "actors/directory/account_rows.hpp"
#include "actors/directory/group_order.hpp"
#include "actors/runtime/answer_header.hpp"
#include "messages/base/probe.hpp"
#include "messages/seal/sign_up.hpp"

#include <utility>

namespace hearth::directory {

namespace {

constexpr std::uint32_t expiry_timer = 1;
constexpr Millis expiry_period{1000};
/// Long enough for two round trips over a lossy line. Orders to a silent leader end much sooner.
constexpr Millis order_budget{10'000};
constexpr std::size_t line_max = 64;
/// Maps that are newer each time: more often than that something is wrong.
constexpr unsigned redirects_max = 4;

Result<void> require(Role role, Role wanted) {
  if (role != wanted) {
    return Error{ErrorCode::not_allowed, "not for this role"};
  }
  return {};
}

Error no_quorum() {
  return {ErrorCode::no_quorum,
          "no majority of the directories can be reached: what was known in the last seconds is "
          "served, changes and all else must wait"};
}

/// What no group answers: it needs to know where homes are, or more than one account, and not the
/// newest of anything.
bool is_for_a_front(const Question& question) {
  switch (question.header.kind) {
    case ListHomes::kind:
    case RequestTicket::kind:
    case FindAccount::kind: return true;
    case FetchChain::kind: {
      const auto request = unpack<FetchChain>(question.envelope);
      return request && !request.value().account.is_zero();
    }
    default: return false;
  }
}

Result<void> check_invited(const seal::NodeList& nodes, const Question& opening) {
  if (nodes.sign_up_key.is_zero()) {
    return {};
  }
  const auto command = unpack<AppendEvent>(opening.envelope);
  return command && seal::verify_sign_up(nodes.sign_up_key, opening.asker.node,
                                         command.value().sign_up_proof)
             ? Result<void>()
             : Error{ErrorCode::not_allowed, "a new account needs the current invitation"};
}

bool is_wrong_group(const Result<Envelope>& answer) {
  const auto header = answer ? header_of(answer.value()) : answer.error();
  return header && header.value().kind == WrongGroup::kind;
}

}  // namespace

DirectoryMachine::DirectoryMachine(Config config, const WallClock& clock)
    : config_(std::move(config)), clock_(clock) {}

Effects<ToGroup> DirectoryMachine::start(Instant now) {
  presence_.await_reports(config_.nodes, now);
  refresh_map();
  Effects<Command> effects;
  review_service(now, effects);
  effects.timers.push_back({expiry_timer, expiry_period});
  return effects;
}

Effects<ToGroup> DirectoryMachine::step(const TimerFired& input, Instant now) {
  if (input.timer == watch_timer || input.timer == election_timer) {
    return watch_leaders(input.timer);
  }
  presence_.expire(now);
  wrong_by_device_.expire(now);
  wrong_by_account_.expire(now);
  passwords_by_source_.expire(now);
  accounts_by_source_.expire(now);
  accounts_by_device_.expire(now);
  for (const auto& [group, port] : config_.groups) {
    if (const auto leader = port.leader(); !leader.is_zero()) {
      last_leaders_[group] = leader;
    }
  }
  refresh_map();
  Effects<Command> effects;
  review_service(now, effects);
  wakes_.tick(presence_, agreement_.place(), effects.link);
  for (const auto& [account, is_due] : std::exchange(woken_, {})) {
    if (is_due) {
      wake_homes(account, effects);
    }
  }
  effects.timers.push_back({expiry_timer, expiry_period});
  return effects;
}

void DirectoryMachine::review_service(Instant now, Effects<Command>& effects) {
  if (agreement_.review(edges_.permits(), config_.nodes, now, effects.tells)) {
    wakes_.begin();
  }
  if (config_.service) {
    config_.service->show_homes_online(presence_.home_count());
  }
}

/// One that cannot be read is not what requests wait for: its group stops the node.
void DirectoryMachine::refresh_map() {
  const auto port = config_.groups.find(map_group);
  if (port == config_.groups.end()) {
    return;
  }
  const auto row = port->second.rows->row(AccountGroup::map_stream, AccountGroup::map_key);
  if (row && row.value()) {
    if (auto map = decode<GroupMap>(*row.value())) {
      config_.map->offer(std::move(map.value()));
    }
  }
}

Effects<ToGroup> DirectoryMachine::step(const PeerUp& input, Instant now) {
  Effects<Command> effects;
  if (!input.peer.source.empty()) {
    sources_.insert_or_assign(input.peer.node, Source{input.peer.source, input.peer.session});
  }
  if (input.peer.role == Role::directory) {
    sessions_.insert_or_assign(input.peer.node, input.peer.session);
    silent_.erase(input.peer.node);
    agreement_.directory_up(input.peer);
    review_service(now, effects);
  }
  return effects;
}

NodeId DirectoryMachine::leader_of(GroupId group) const {
  const auto port = config_.groups.find(group);
  return port == config_.groups.end() ? NodeId{} : port->second.leader();
}

std::string DirectoryMachine::source_of(const NodeId& peer) const {
  const auto found = sources_.find(peer);
  return found == sources_.end() ? std::string() : found->second.address;
}

// ---- requests ----

Effects<ToGroup> DirectoryMachine::step(const Delivered& input, Instant now) {
  Effects<Command> effects;
  auto result = answer(input, now, effects);
  effects.events = edges_.take_events();
  serve_lines(effects);
  if (result && !result.value()) {
    return effects;  // somebody else answers
  }
  if (!result && kind_of(result.error().code) == ErrorKind::fatal) {
    effects.stop = result.error();
    // What ails this node is no answer to the command: nothing was done, another may do it.
    result = Error{ErrorCode::stopping, "this directory cannot go on: ask again"};
  }
  if (input.reply_to) {
    effects.replies.push_back({*input.reply_to, std::move(result)});
  }
  return effects;
}

/// An empty envelope: somebody else answers.
Result<Envelope> DirectoryMachine::answer(const Delivered& input, Instant now,
                                          Effects<Command>& effects) {
  const auto header = header_of(input.envelope);
  if (!header) {
    return header.error();
  }
  switch (header.value().kind) {
    case ReportPresence::kind: return answer_envelope(header.value(), on_report(input, now));
    case Forwarded::kind: return on_forwarded(input, now, effects);
    case AskSupport::kind: return answer_envelope(header.value(), support(input, now));
    case CompareService::kind: {
      const auto taken = agreement_.take(input);
      review_service(now, effects);
      return taken ? Result(pack(answer_header(header.value()), Accepted{})) : taken.error();
    }
    case edge::IntroduceEdge::kind:
    case edge::ListTroubles::kind:
    case edge::LocateHome::kind:
    case edge::DescribeEdge::kind: {
      auto answered = edges_.answer(
          input, config_.nodes, presence_,
          [&](const std::string& typed) { return homes_named(typed, now); }, now);
      if (answered && header.value().kind == edge::IntroduceEdge::kind) {
        review_service(now, effects);
      }
      const bool is_unlocated = header.value().kind == edge::LocateHome::kind && !answered &&
                                answered.error().code == ErrorCode::home_offline;
      if (const auto whole = is_unlocated ? require_whole_presence() : Result<void>(); !whole) {
        return whole.error();
      }
      return answered;
    }
    default: break;
  }
  Question question{
      {input.from, input.role, source_of(input.from)}, input.envelope, header.value()};
  if (auto known = answer_recent(question, now)) {
    return std::move(*known);
  }
  if (const auto allowed = count_password(question, now); !allowed) {
    return allowed.error();
  }
  return begin(input, std::move(question), now, effects);
}

/// Of another directory, for a group that is led here as far as it knows.
Result<Envelope> DirectoryMachine::on_forwarded(const Delivered& input, Instant now,
                                                Effects<Command>& effects) {
  if (auto allowed = require(input.role, Role::directory); !allowed) {
    return allowed.error();
  }
  auto order = unpack<Forwarded>(input.envelope);
  auto inner = order ? Envelope::from_bytes(order.value().envelope) : order.error();
  const auto head = inner ? header_of(inner.value()) : inner.error();
  if (!head) {
    return head.error();
  }
  const auto& origin = order.value().origin;
  const Question question{
      {origin, order.value().role, order.value().source}, inner.value(), head.value()};
  if (is_for_a_front(question)) {
    if (head.value().from.node != origin) {
      return Error{ErrorCode::not_allowed, "forwarded in another's name"};
    }
    auto known = answer_recent(question, now);
    return known ? std::move(*known) : no_quorum();
  }
  const auto group = order.value().group;
  if (!config_.groups.contains(group)) {
    return Error{ErrorCode::not_leader, "this directory has no replica of the group"};
  }
  effects.commands.push_back({group, input});
  return Envelope{};
}

// ---- errands ----

Result<std::optional<Claim>> DirectoryMachine::claim_on(const ClaimKey& key) {
  const auto port = config_.groups.find(config_.map->get()->group_of(bucket_of(key.id.view())));
  return port == config_.groups.end() ? Result<std::optional<Claim>>(std::nullopt)
                                      : known_.claim(*port->second.rows, key);
}

Result<Envelope> DirectoryMachine::begin(const Delivered& input, Question question, Instant now,
                                         Effects<Command>& effects) {
  if (!input.reply_to) {
    return Envelope{};
  }
  if (question.envelope.bytes().size() > limits::forwarded_bytes_max) {
    return Error{ErrorCode::frame_oversized, "command is too long to pass on"};
  }
  const bool is_in_line = question.header.kind == AppendEvent::kind;
  UnderWay errand{{config_.self.id, std::move(question)}, *input.reply_to, {}, {}, 0, 0};
  if (is_in_line) {
    auto& line = lines_[input.from];
    if (line.size() >= line_max) {
      return Error{ErrorCode::overloaded, "too many events of one device wait"};
    }
    errand.place = ++place_last_;
    line.emplace(errand.place, std::nullopt);
  }
  // A claim that holds does so for good; of any other the key's group knows.
  const auto known = [this](const ClaimKey& key) -> Result<std::optional<AccountId>> {
    const auto claim = claim_on(key);
    if (!claim) {
      return claim.error();
    }
    return claim.value() && claim.value()->holds ? std::optional(claim.value()->account)
                                                 : std::nullopt;
  };
  auto next = errand.errand.begin(known, [this, now](const auto& account, const auto& key) {
    return signs(account, key, now);
  });
  if (errand.errand.opens_account()) {
    auto allowed = check_invited(config_.nodes, errand.errand.question());
    allowed = allowed ? count_account(errand.errand.question().asker, now) : allowed;
    if (!allowed) {
      leave_line(errand);
      return allowed.error();
    }
  }
  return go_on(std::move(errand), std::move(next), effects);
}

/// Each event of a chain names the one before it: those that a device hands in reach its account in
/// that order, whatever has to be asked before. None waits for the answer to another.
bool DirectoryMachine::must_wait(const UnderWay& errand) const {
  return errand.place != 0 && errand.last.is_event &&
         lines_.at(errand.errand.question().asker.node).begin()->first != errand.place;
}

void DirectoryMachine::leave_line(UnderWay& errand) {
  if (const auto place = std::exchange(errand.place, 0); place != 0) {
    const auto line = lines_.find(errand.errand.question().asker.node);
    line->second.erase(place);
    if (line->second.empty()) {
      lines_.erase(line);
    } else {
      freed_.push_back(line->first);
    }
  }
}

void DirectoryMachine::serve_lines(Effects<Command>& effects) {
  while (!freed_.empty()) {
    const auto line = lines_.find(freed_.back());
    freed_.pop_back();
    if (line == lines_.end() || !line->second.begin()->second) {
      continue;  // the first will come by itself
    }
    resume(*std::exchange(line->second.begin()->second, std::nullopt), effects);
  }
}

void DirectoryMachine::resume(UnderWay errand, Effects<Command>& effects) {
  const auto asker = errand.asker;
  auto result = send(std::move(errand), effects);
  if (!result || result.value()) {
    effects.replies.push_back({asker, std::move(result)});
  }
}

Result<Envelope> DirectoryMachine::go_on(UnderWay errand, Errand::Next next,
                                         Effects<Command>& effects) {
  tell_ended(errand.errand, effects);
  if (auto* answer = std::get_if<Result<Envelope>>(&next)) {
    leave_line(errand);
    return std::move(*answer);
  }
  errand.last = std::move(std::get<Errand::Send>(next));
  errand.redirected = 0;
  if (must_wait(errand)) {
    HEARTH_PROBE(true, "directory: an event waits for the one before it");
    const auto place = errand.place;
    lines_.at(errand.errand.question().asker.node).at(place) = std::move(errand);
    return Envelope{};
  }
  return send(std::move(errand), effects);
}

Result<Envelope> DirectoryMachine::send(UnderWay errand, Effects<Command>& effects) {
  const auto map = config_.map->get();
  auto& order = errand.last.order;
  order.group = errand.last.to_map_group ? map_group : map->group_of(order.bucket);
  order.map = map->version;
  const auto leader = leader_of(order.group);
  HEARTH_PROBE(is_gone(leader), "directory: a leader is gone, and nobody has said so yet");
  if (leader.is_zero() || is_gone(leader)) {
    HEARTH_PROBE(leader.is_zero(), "directory: no leader is known");
    if (elections_awaited_ > 0 || may_wait_for_handover(errand)) {
      HEARTH_PROBE(true, "directory: a request waits for an election");
      parked_.push_back(std::move(errand));
      watch(effects);
      return Envelope{};
    }
    refund_password(errand.errand.question());
    leave_line(errand);
    return no_quorum();
  }
  const bool is_here = leader == config_.self.id;
  if (is_here && is_for_a_front(errand.errand.question()) && errand.last.is_last) {
    return no_quorum();  // what is known here is too old
  }
  // Events take one way, or they would overtake each other. A login's answer is needed here.
  if (is_here && errand.last.is_last && !errand.last.is_event &&
      !tries_password(errand.errand.question())) {
    order.map = ~std::uint64_t{0};  // who asked could make nothing of a map
    effects.commands.push_back({order.group,
                                {errand.asker, config_.self.id, Role::directory, 0,
                                 pack_order(config_.self.id, leader, order)}});
    return Envelope{};
  }
  if (errand.last.is_event) {
    leave_line(errand);
    wake_homes(order.account, effects);
  }
  effects.asks.push_back({++token_last_, leader, order_budget, link::TrafficClass::command,
                          pack_order(config_.self.id, leader, order)});
  errand.asked = leader;
  errands_.emplace(token_last_, std::move(errand));
  watch(effects);
  return Envelope{};
}

/// One that is lost is made good by the claim's group, which asks in time.
void DirectoryMachine::tell_ended(Errand& errand, Effects<Command>& effects) {
  for (auto& order : errand.take_ended()) {
    const auto map = config_.map->get();
    order.group = map->group_of(order.bucket);
    order.map = map->version;
    const auto leader = leader_of(order.group);
    if (leader == config_.self.id) {
      effects.commands.push_back({order.group,
                                  {std::nullopt, config_.self.id, Role::directory, 0,
                                   pack_order(config_.self.id, leader, order)}});
    } else if (!leader.is_zero()) {
      effects.tells.push_back(
          {leader, link::TrafficClass::command, pack_order(config_.self.id, leader, order)});
    }
  }
}

Effects<ToGroup> DirectoryMachine::step(const Answered& input, Instant /*now*/) {
  Effects<Command> effects;
  on_answer(input, effects);
  return effects;
}

void DirectoryMachine::on_answer(const Answered& input, Effects<Command>& effects) {
  auto found = errands_.extract(input.token);
  if (!found) {
    return;
  }
  auto& errand = found.mapped();
  const auto asker = errand.asker;
  Result<Envelope> result = Envelope{};
  if (is_wrong_group(input.answer)) {
    auto moved = unpack<WrongGroup>(input.answer.value());
    if (moved) {
      config_.map->offer(std::move(moved.value().map));
    }
    if (moved && ++errand.redirected <= redirects_max) {
      result = send(std::move(errand), effects);
    } else {
      leave_line(errand);
      result = Error{ErrorCode::not_leader, "the map changes too often: ask again"};
    }
  } else {
    if (input.answer && errand.last.is_last) {
      refund_password(errand.errand.question());
    }
    auto next = errand.errand.answered(input.answer);
    result = go_on(std::move(errand), std::move(next), effects);
  }
  if (!result || result.value()) {
    effects.replies.push_back({asker, std::move(result)});
  }
  serve_lines(effects);
}

// ---- presence ----

Effects<ToGroup> DirectoryMachine::step(const NodesListed& input, Instant /*now*/) {
  config_.nodes = input.nodes;
  presence_.keep_listed(config_.nodes);
  Effects<Command> effects;
  edges_.keep_permitted(config_.nodes, effects.link);
  return effects;
}

Result<Accepted> DirectoryMachine::on_report(const Delivered& input, Instant now) {
  if (auto allowed = require(input.role, Role::super_peer); !allowed) {
    return allowed.error();
  }
  const auto report = unpack<ReportPresence>(input.envelope);
  if (!report) {
    return report.error();
  }
  switch (presence_.report(input.from, report.value(), now)) {
    case PresenceTable::Outcome::taken: break;
    case PresenceTable::Outcome::stale:
      HEARTH_PROBE(true, "directory: a report is of an earlier epoch");
      return Error{ErrorCode::not_allowed, "report of an earlier epoch"};
    case PresenceTable::Outcome::differs:
      return Error{ErrorCode::sequence_moved, "other homes are known here: tell all of them"};
  }
  return Accepted{};
}

}  // namespace hearth::directory
