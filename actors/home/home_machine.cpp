#include "actors/home/home_machine.hpp"

#include "actors/home/closing_page.hpp"
#include "actors/runtime/answer_header.hpp"
#include "actors/runtime/placement.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/probe.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/relay/relay_messages.hpp"
#include "messages/seal/folder_id.hpp"
#include "messages/seal/identity.hpp"
#include "messages/seal/ticket.hpp"

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::uint32_t tick_timer = 1;
/// There is little to do, and there are many homes to a machine that rehearses them. Whoever is no
/// longer trusted goes within this time.
constexpr Millis tick_calm{5000};
constexpr Millis idle_after{30'000};

}  // namespace

HomeMachine::HomeMachine(Config config, const WallClock& clock)
    : config_(std::move(config)),
      clock_(clock),
      directories_(nearest_directories()),
      trust_(config_.self.id),
      library_(config_.home_name, config_.media_folders,
               seal::folder_key(config_.self.signing_seed), config_.library),
      access_(config_.self),
      direct_(config_.self.keys.exchange),
      lan_(config_.offline_grace),
      choice_(Neighbourhood(super_peers_around())) {}

std::vector<NodeId> HomeMachine::nearest_directories() const {
  return choose_nodes(config_.nodes, Role::directory, config_.region, config_.self.id,
                      directories_wanted);
}

std::vector<PlacedNode> HomeMachine::super_peers_around() const {
  return choose_placed_nodes(config_.nodes, Role::super_peer, config_.region, config_.self.id,
                             limits::super_peers_per_home_max);
}

Header HomeMachine::header_to(const NodeId& node, const char* actor) const {
  Header header;
  header.from = {config_.self.id, name};
  header.to = {node, actor};
  return header;
}

Result<void> HomeMachine::recover(const storage::LogReader& log) {
  const auto visit = [this](storage::Sequence, BytesView record) -> Result<void> {
    auto event = decode<TrustEvent>(record);
    if (!event) {
      return event.error();
    }
    return trust_.apply(event.value());
  };
  if (auto replayed = log.replay(trust_stream, 0, visit); !replayed) {
    return replayed;
  }
  for (auto recovered : {unconfirmed_.recover(log), lan_.recover(log), access_.recover(log)}) {
    if (!recovered) {
      return recovered;
    }
  }
  return library_.recover(log);
}

HomeEffects HomeMachine::start(Instant now) {
  devices_heard_ = now;
  used_at_ = now;
  dormancy_.use(now);
  HomeEffects effects;
  if (unconfirmed_.may_be_closed()) {
    raise_alarm({ErrorCode::chain_forked, unverified_closing}, effects);
  }
  move_connections({}, directories_, effects.link);
  connect_super_peers(effects);
  wake_within(tick_busy, now, effects);
  library_.start_scan(effects);
  return effects;
}

void HomeMachine::wake_within(Millis wait, Instant now, HomeEffects& effects) {
  if (timer_at_ && *timer_at_ <= now + wait) {
    return;
  }
  timer_at_ = now + wait;
  effects.timers.push_back({tick_timer, wait});
}

HomeEffects HomeMachine::step(const NodesListed& input, Instant now) {
  HomeEffects effects;
  config_.nodes = input.nodes;
  config_.region = input.region.empty() ? config_.region : input.region;
  const auto directories = std::exchange(directories_, nearest_directories());
  move_connections(directories, directories_, effects.link);
  choice_.replace(super_peers_around());
  connect_super_peers(effects);
  const auto certificate = seal::peek_certificate(trust_.certificate());
  if (certificate && config_.nodes.find(certificate.value().issuer) == nullptr) {
    HEARTH_PROBE(true, "home: who signed its certificate is struck");
    certificate_due_ = now;
    ask_directory(now, effects);
  }
  wake_within(tick_busy, now, effects);
  return effects;
}

HomeEffects HomeMachine::step(const HomeExternal& input, Instant now) {
  HomeEffects effects;
  if (const auto* local = std::get_if<LocalQuestion>(&input)) {
    take(*local, now, effects);
  } else if (const auto* stream = std::get_if<LocateStream>(&input)) {
    take(*stream, now, effects);
  } else if (const auto* read = std::get_if<ObjectRead>(&input)) {
    objects_.finish(*read, object_locator(now), effects);
  } else if (const auto* named = std::get_if<SetPublicUrl>(&input)) {
    access_.set_public_url(named->url);
  } else if (const auto* addresses = std::get_if<SetDirectAddresses>(&input)) {
    direct_.set(*addresses, effects.commands);
  } else if (const auto* opened = std::get_if<OpenDirect>(&input)) {
    on_direct(*opened, now, effects);
  } else if (const auto moved = library_.take(input, clock_.now(), effects); !moved.empty()) {
    cut_moved(moved, now, effects);
  }
  return effects;
}

HomeEffects HomeMachine::step(const TimerFired& /*input*/, Instant now) {
  HomeEffects effects;
  if (timer_at_ && *timer_at_ <= now) {
    timer_at_.reset();
  }
  ask_directory(now, effects);
  drop_strangers(now, effects);
  review_super_peers(now, effects);
  review_dormancy(now, effects);
  rest(now, effects);
  const auto until_due = std::chrono::duration_cast<Millis>(devices_due_ - now);
  const auto pause =
      is_idle(now) ? std::clamp(until_due, tick_busy, devices_period_idle) : tick_calm;
  wake_within(is_settled() ? pause : tick_busy, now, effects);
  return effects;
}

/// Guests keep it awake: what is shared with them may end at any time.
bool HomeMachine::is_idle(Instant now) const {
  return dormancy_.is_dormant() || (now - used_at_ > idle_after && followed_.empty() &&
                                    !direct_.is_waiting() && !lan_.is_waiting());
}

void HomeMachine::on_use(Instant now, HomeEffects& effects) {
  stay_awake(now, effects);
  if (is_idle(now)) {
    devices_due_ = std::min(devices_due_, now + tick_calm);
    wake_within(tick_calm, now, effects);
  }
  used_at_ = now;
  rest(now, effects);
}

/// A directory that does not answer may be gone without a word.
void HomeMachine::rest(Instant now, HomeEffects& effects) {
  const bool is_at_rest = is_idle(now) && is_settled() && unheard_ == 0;
  if (std::exchange(is_at_rest_, is_at_rest) != is_at_rest) {
    effects.link.emplace_back(Rest{is_at_rest});
  }
}

/// Nothing is missing that a later tick could bring.
bool HomeMachine::is_settled() const {
  const bool has_account = dormancy_.is_stale() ? dormancy_.is_dormant() : !directories_up_.empty();
  return config_.nodes.nodes.empty() || trust_.chain().is_closed() ||
         (has_account && !trust_.certificate().empty() && choice_.is_settled() &&
          attached_.size() == super_peers_up_.size());
}

HomeEffects HomeMachine::step(const PeerUp& input, Instant now) {
  HomeEffects effects;
  const auto& peer = input.peer;
  if (peer.role == Role::client) {
    on_client(peer, now, effects);
    return effects;
  }
  time_.heard(peer.session, peer.wall, now);
  wake_within(tick_busy, now, effects);
  if (peer.role == Role::directory) {
    directories_up_.insert_or_assign(peer.node, peer);
    devices_due_ = dormancy_.is_dormant() ? devices_due_ : now;
    if (dormancy_.is_waking()) {  // Both are asked, because somebody may be waiting.
      directory_turn_ = static_cast<std::size_t>(std::ranges::find(directories_, peer.node) -
                                                 directories_.begin());
    }
    certificate_due_ = trust_.certificate().empty() ? now : certificate_due_;
    ask_directory(now, effects);
  } else if (peer.role == Role::super_peer) {
    super_peers_up_.insert_or_assign(peer.node, peer);
    choice_.met(peer.node, peer.round_trip, peer.load, now);
    connect_super_peers(effects);
    attach(peer.node, effects);
  }
  return effects;
}

HomeEffects HomeMachine::step(const PeerTime& input, Instant now) {
  time_.heard(input.session, input.wall, now);
  return {};
}

HomeEffects HomeMachine::step(const PeerDown& input, Instant now) {
  HomeEffects effects;
  const auto forget = [&](std::map<NodeId, PeerInfo>& peers) {
    const auto found = peers.find(input.node);
    if (found != peers.end() && found->second.session == input.session) {
      peers.erase(found);
    }
  };
  forget(directories_up_);
  forget(super_peers_up_);
  time_.lost(input.session);
  std::erase_if(attached_, [&](const auto& entry) { return entry.second == input.session; });
  if (sessions_.remove(input.session)) {
    dormancy_.use(now);
  }
  wish_parking(now, effects);
  direct_.review(sessions_, !attached_.empty(), now, effects.commands);
  wake_within(tick_busy, now, effects);
  return effects;
}

HomeEffects HomeMachine::step(const Delivered& input, Instant now) {
  HomeEffects effects;
  take(input, now, effects);
  return effects;
}

void HomeMachine::take(const Delivered& input, Instant now, HomeEffects& effects) {
  const auto header = header_of(input.envelope);
  if (header && header.value().kind != MessageKind::leave_relay) {
    on_use(now, effects);
    if (dormancy_.hold(input)) {
      return;
    }
  }
  if (header && header.value().kind == MessageKind::fetch_object && input.reply_to &&
      sessions_.has(input.from)) {
    objects_.take(input, header.value(), object_locator(now), effects);
    return;
  }
  auto result = answer({input.from, input.role, input.session}, input.envelope, now, effects);
  wish_parking(now, effects);
  if (input.reply_to) {
    effects.replies.push_back({*input.reply_to, std::move(result)});
  }
}

Result<Envelope> HomeMachine::answer(const Asker& asker, const Envelope& request, Instant now,
                                     HomeEffects& effects) {
  const auto header = header_of(request);
  if (!header) {
    return header.error();
  }
  if (asker.role == Role::super_peer) {
    return answer_super_peer(asker, header.value(), request, now, effects);
  }
  if (!sessions_.has(asker.node)) {
    return Error{ErrorCode::not_allowed, "device is not trusted by this home"};
  }
  parking_.asked(asker.node, header.value().kind);
  return answer_client(asker, header.value(), request, now, effects);
}

Result<Envelope> HomeMachine::answer_super_peer(const Asker& asker, const Header& header,
                                                const Envelope& request, Instant now,
                                                HomeEffects& effects) {
  switch (header.kind) {
    case MessageKind::offer_tunnel: return on_tunnel(asker, header, request, now, effects);
    case MessageKind::leave_relay:
      close_super_peer(asker.node, now, effects);
      return pack(answer_header(header), Accepted{});
    default: return on_dial(asker, header, request, now, effects);
  }
}

Result<Envelope> HomeMachine::answer_client(const Asker& asker, const Header& header,
                                            const Envelope& request, Instant now,
                                            HomeEffects& effects) {
  const bool is_guest = trust_.find(asker.node) == nullptr;
  if (is_guest && header.kind == MessageKind::hand_events) {
    return Error{ErrorCode::not_allowed, "not for guests"};
  }
  switch (header.kind) {
    case MessageKind::renew_ticket: return new_ticket(asker, header, now);
    case MessageKind::describe_home: return describe(header, is_guest);
    case MessageKind::show_addresses:
      return pack(answer_header(header), direct_.show(sessions_, asker.session, effects.commands));
    case MessageKind::hand_events: return on_handed(header, request, now, effects);
    default: break;
  }
  if (is_guest && !trust_.find_guest(asker.node)) {
    return Error{ErrorCode::not_allowed, "device is not trusted by this home"};
  }
  const auto question = unpack_question(header.kind, request);
  const auto answered = question
                            ? answer_caller(caller_of(asker.node), question.value(), now, effects)
                            : question.error();
  if (!answered) {
    return answered.error();
  }
  return std::visit([&](const auto& body) { return pack(answer_header(header), body); },
                    answered.value());
}

/// How large the library is, a guest must not see in its scan.
Result<Envelope> HomeMachine::describe(const Header& header, bool is_guest) const {
  auto described = library_.describe();
  described.account_sequence = trust_.chain().length();
  described.account_head = trust_.chain().head();
  described.scan = is_guest ? ScanProgress{} : described.scan;
  return pack(answer_header(header), described);
}

Result<Envelope> HomeMachine::on_tunnel(const Asker& asker, const Header& header,
                                        const Envelope& request, Instant now,
                                        HomeEffects& effects) {
  const auto offer = unpack<relay::OfferTunnel>(request);
  if (!offer) {
    return offer.error();
  }
  if (!may_come_in(offer.value().client, now)) {
    devices_due_ = {};  // it may have been enrolled a moment ago: ask at the next tick
    hasten_grantees();
    wake_within(tick_busy, now, effects);
    return Error{ErrorCode::not_allowed, "device is not trusted by this home"};
  }
  parking_.offered(offer.value().client, asker.node);
  effects.link.emplace_back(AttachTunnel{
      asker.node, asker.session, offer.value().tunnel, offer.value().client, {}, false});
  return pack(answer_header(header), Accepted{});
}

Result<Envelope> HomeMachine::on_dial(const Asker& asker, const Header& header,
                                      const Envelope& request, Instant now, HomeEffects& effects) {
  const auto order = unpack<relay::OrderDial>(request);
  if (!order) {
    return order.error();
  }
  const auto* listed = config_.nodes.find(asker.node);
  const auto super_peer = super_peers_up_.find(asker.node);
  if (listed == nullptr || super_peer == super_peers_up_.end()) {
    return Error{ErrorCode::not_allowed, "dial order of a super-peer that is not ours"};
  }
  auto stream = admit(order.value().client, order.value().sealed_request, now);
  if (!stream) {
    return stream.error();
  }
  stream.value().data = listed->data;
  stream.value().data_key = seal::data_key(super_peer->second.exported);
  stream.value().pair = order.value().pair;
  effects.commands.emplace_back(std::move(stream.value()));
  return pack(answer_header(header), Accepted{});
}

}  // namespace hearth::home
