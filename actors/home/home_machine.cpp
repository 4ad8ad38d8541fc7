// HomeMachine: its start, its timer, its connections to servers, and when it rests.

#include "actors/home/home_machine.hpp"

#include "actors/home/closing_page.hpp"
#include "actors/home/id_salt.hpp"
#include "actors/library/library_machine.hpp"
#include "actors/runtime/placement.hpp"
#include "messages/base/invariant.hpp"
#include "messages/base/probe.hpp"
#include "messages/envelope/codec.hpp"
#include "messages/relay/relay_messages.hpp"
#include "messages/seal/folder_id.hpp"
#include "messages/seal/identity.hpp"
#include "messages/seal/ticket.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace hearth::home {

namespace {

constexpr std::uint32_t tick_timer = 1;
/// There is little to do, and there are many homes to a machine that rehearses them. Whoever is no
/// longer trusted goes within this time.
constexpr Millis tick_calm{5000};
constexpr Millis idle_after{30'000};

/// The offline grace counts from the last refresh, so a refresh comes after a small part of it.
constexpr int refreshes_per_grace = 24;
constexpr Millis refresh_period_max = std::chrono::hours(1);
/// A home with a shorter period stays awake.
constexpr Millis refresh_period_min = std::chrono::minutes(5);

/// The directories of a service with more super-peers cannot take all of its homes at once. A
/// dormant home that has lost its super-peers then refreshes at its own time within this period.
constexpr std::ptrdiff_t super_peers_few = 6;
constexpr Millis refresh_spread = std::chrono::minutes(10);

bool is_large_service(const seal::NodeList& list) {
  return std::ranges::count(list.nodes, Role::super_peer, &seal::ListedNode::role) >
         super_peers_few;
}

}  // namespace

HomeMachine::HomeMachine(Config config, const WallClock& clock)
    : config_(std::move(config)),
      clock_(clock),
      trust_(config_.self.id),
      library_(std::make_unique<LibraryMachine>(config_.home_name, config_.media_folders,
                                                seal::folder_key(config_.self.signing_seed),
                                                config_.library)),
      access_(config_.self),
      direct_(config_.self.keys.exchange),
      lan_(config_.offline_grace),
      directories_(nearest_directories()),
      attachments_(super_peers_around()),
      guests_(config_.offline_grace) {}

HomeMachine::~HomeMachine() = default;

void HomeMachine::save_index() {
  library_->save_index();
}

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
  for (auto recovered : {unconfirmed_.recover(log), share_places_.recover(log), lan_.recover(log),
                         access_.recover(log), revocations_.recover(log)}) {
    if (!recovered) {
      return recovered;
    }
  }
  const auto salt = read_id_salt(log);
  if (!salt) {
    return salt.error();
  }
  library_->set_id_salt(salt.value());
  return library_->recover(log);
}

HomeEffects HomeMachine::start(Instant now) {
  devices_heard_ = now;
  used_at_ = now;
  dormancy_.use(now);
  HomeEffects effects;
  if (unconfirmed_.may_be_closed()) {
    raise_alarm({ErrorCode::chain_forked, unverified_closing}, effects);
  }
  move_connections({}, directories_.wanted(), effects.link);
  connect_super_peers(effects);
  wake_within(tick_busy, now, effects);
  library_->start_scan(effects);
  repeat_revocations(effects);
  return effects;
}

void HomeMachine::wake_within(Millis wait, Instant now, HomeEffects& effects) {
  if (timer_at_ && *timer_at_ <= now + wait) {
    return;
  }
  timer_at_ = now + wait;
  effects.timers.push_back({tick_timer, wait});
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
  } else if (const auto* recorded = std::get_if<RevocationsRecorded>(&input)) {
    revocations_.take(*recorded, effects);
    repeat_revocations(effects);
  } else {
    pass_to_library(std::get<ScanInput>(input), now, effects);
  }
  schedule_work(effects);
  return effects;
}

void HomeMachine::pass_to_library(const ScanInput& input, Instant now, HomeEffects& effects) {
  const auto* disk = std::get_if<SetDiskFull>(&input);
  const bool has_room = disk != nullptr ? !disk->is_full : !library_->is_disk_full();
  if (has_room && (disk != nullptr || std::holds_alternative<ScanWalked>(input))) {
    complete_earlier_grants(now, effects);
  }
  if (const auto moved = library_->take(input, clock_.now(), effects); !moved.empty()) {
    cut_moved(moved, now, effects);
  }
  // Until a scan ends, a deleted album may be listed as one with its namesake.
  if (has_room && std::holds_alternative<ScanFinished>(input) &&
      library_->describe().scan.state == ScanState::idle) {
    auto arrivals = library_->take_arrivals();
    auto context = access_context(now);
    context.updated = [&](const Grant& link, bool /*is_approved*/) {
      return library_->updated(link, false, &arrivals);
    };
    access_.note_contents(context, effects.appends);
    warm_persons(now);
  }
}

HomeEffects HomeMachine::step(const TimerFired& input, Instant now) {
  HomeEffects effects;
  if (input.timer == work_timer) {
    work(now, effects);
    return effects;
  }
  if (timer_at_ && *timer_at_ <= now) {
    timer_at_.reset();
  }
  ask_directory(now, effects);
  drop_strangers(now, effects);
  review_super_peers(now, effects);
  review_dormancy(now, effects);
  rest(now, effects);
  const auto until_due =
      std::chrono::duration_cast<Millis>(directories_.due(Question::chain) - now);
  const auto pause = is_idle(now)
                         ? std::clamp(until_due, tick_busy, DirectorySchedule::chain_period_idle)
                         : tick_calm;
  wake_within(is_settled() ? pause : tick_busy, now, effects);
  return effects;
}

// ---- connections ----

HomeEffects HomeMachine::step(const NodesListed& input, Instant now) {
  HomeEffects effects;
  config_.nodes = input.nodes;
  config_.region = input.region.empty() ? config_.region : input.region;
  auto nearest = nearest_directories();
  move_connections(directories_.wanted(), nearest, effects.link);
  directories_.replace(std::move(nearest));
  attachments_.replace(super_peers_around());
  connect_super_peers(effects);
  const auto certificate = seal::peek_certificate(trust_.certificate());
  if (certificate && config_.nodes.find(certificate.value().issuer) == nullptr) {
    HEARTH_PROBE(true, "home: who signed its certificate is struck");
    directories_.ask_at(Question::certificate, now);
    ask_directory(now, effects);
  }
  wake_within(tick_busy, now, effects);
  return effects;
}

HomeEffects HomeMachine::step(const PeerUp& input, Instant now) {
  HomeEffects effects;
  const auto& peer = input.peer;
  if (peer.role == Role::client) {
    on_client(peer, now, effects);
    return effects;
  }
  time_.heard(peer.session, peer.wall, now);
  redials_.met(peer);
  wake_within(tick_busy, now, effects);
  if (peer.role == Role::directory) {
    directories_.up(peer);
    if (!dormancy_.is_dormant()) {
      directories_.ask_at(Question::chain, now);
    }
    if (dormancy_.is_waking()) {  // Both are asked, because somebody may be waiting.
      directories_.turn_to(peer.node);
    }
    if (trust_.certificate().empty()) {
      directories_.ask_at(Question::certificate, now);
    }
    ask_directory(now, effects);
  } else if (peer.role == Role::super_peer) {
    attachments_.up(peer, now);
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
  directories_.down(input);
  attachments_.down(input);
  connect_super_peers(effects);
  time_.lost(input.session);
  if (sessions_.remove(input.session)) {
    dormancy_.use(now);
  }
  wish_parking(now, effects);
  direct_.review(sessions_, !attachments_.empty(), now, effects.commands);
  wake_within(tick_busy, now, effects);
  return effects;
}

void HomeMachine::attach(const NodeId& super_peer, HomeEffects& effects) {
  if (!attachments_.is_wanted_at(super_peer) || trust_.certificate().empty() ||
      is_pending(Purpose::attachment, super_peer)) {
    return;
  }
  ask(Purpose::attachment, super_peer,
      pack(header_to(super_peer, "relay"), relay::AttachHome{trust_.certificate()}), effects);
}

void HomeMachine::close_super_peer(const NodeId& super_peer, Instant now, HomeEffects& effects) {
  HEARTH_PROBE(true, "home: a super-peer sends it elsewhere");
  attachments_.close(super_peer, now);
  connect_super_peers(effects);
  wake_within(tick_busy, now, effects);
}

void HomeMachine::review_super_peers(Instant now, HomeEffects& effects) {
  const auto ready = attachments_.review(now);
  connect_super_peers(effects);
  for (const auto& id : ready) {
    attach(id, effects);
  }
}

void HomeMachine::connect_super_peers(HomeEffects& effects) {
  attachments_.connect(trust_.chain().is_closed(), effects.link);
  redials_.review(Role::super_peer, attachments_.has_enough(), effects.link);
  redials_.review(Role::directory, directories_.is_connected() && directories_.is_answering(),
                  effects.link);
}

void HomeMachine::wish_parking(Instant now, HomeEffects& effects) {
  const auto clients = sessions_.all();
  const auto super_peers =
      clients.empty() ? HomeParking::SuperPeers{} : attachments_.for_parking(config_.nodes);
  for (auto& wish : parking_.changes(clients, super_peers, now)) {
    effects.commands.emplace_back(std::move(wish));
  }
}

// ---- questions to servers ----

void HomeMachine::ask(Purpose purpose, const NodeId& to, Envelope envelope, HomeEffects& effects) {
  const auto token = ++token_last_;
  pending_.emplace(token, Pending{purpose, to});
  effects.asks.push_back({token, to, ask_budget, link::TrafficClass::command, std::move(envelope)});
}

bool HomeMachine::is_pending(Purpose purpose, const NodeId& to) const {
  return std::any_of(pending_.begin(), pending_.end(), [&](const auto& entry) {
    return entry.second.purpose == purpose && entry.second.to == to;
  });
}

HomeEffects HomeMachine::step(const Answered& input, Instant now) {
  HomeEffects effects;
  take(input, now, effects);
  if (dormancy_.is_waking()) {
    ask_directory(now, effects);  // The answer may have named new guests.
  }
  review_dormancy(now, effects);
  return effects;
}

void HomeMachine::take(const Answered& input, Instant now, HomeEffects& effects) {
  if (take_grantee(input, now, effects)) {
    return;
  }
  const auto taken = pending_.extract(input.token);
  if (!taken || !input.answer) {
    if (taken) {
      on_failed(taken.mapped(), input.answer.error().code, now, effects);
    }
    wake_within(tick_busy, now, effects);  // the tick asks again
    return;
  }
  const auto& [purpose, to] = taken.mapped();
  if (purpose == Purpose::nearest) {
    directories_.turn_to_nearest();
    return;
  }
  if (purpose == Purpose::attachment) {
    if (attachments_.accepted(to)) {
      connect_super_peers(effects);
    }
    return;
  }
  directories_.answered();
  if (purpose == Purpose::devices) {
    if (const auto page = unpack<directory::ChainPage>(input.answer.value())) {
      on_page(page.value(), to, now, effects);
    }
  } else if (purpose == Purpose::handing) {
    directories_.ask_at(Question::chain, now);  // whether there is more to hand
  } else if (const auto registered = unpack<directory::HomeRegistered>(input.answer.value())) {
    directories_.certified(now);
    trust(trust_.decide(registered.value()), effects);
    for (const auto& [id, peer] : attachments_.connected()) {
      attach(id, effects);
    }
  }
}

void HomeMachine::on_failed(const Pending& asked, ErrorCode why, Instant now,
                            HomeEffects& effects) {
  HEARTH_PROBE(true, "home: a directory or super-peer does not answer");
  if (asked.purpose == Purpose::certificate) {
    directories_.failed(Question::certificate, asked.to, why, now);
  } else if (asked.purpose == Purpose::devices) {
    directories_.failed(Question::chain, asked.to, why, now);
  } else if (asked.purpose == Purpose::attachment && attachments_.refused(asked.to, why, now)) {
    close_super_peer(asked.to, now, effects);
  }
  if (why == ErrorCode::certificate_invalid) {
    HEARTH_PROBE(true, "home: its certificate is worth nothing any more");
    directories_.certificate_refused(now);
  }
}

// ---- rest and dormancy ----

/// Guests keep it awake: what is shared with them may end at any time.
bool HomeMachine::is_idle(Instant now) const {
  return dormancy_.is_dormant() || (now - used_at_ > idle_after && guests_.empty() &&
                                    !direct_.is_waiting() && !lan_.is_waiting());
}

void HomeMachine::on_use(Instant now, HomeEffects& effects) {
  stay_awake(now, effects);
  if (is_idle(now)) {
    directories_.ask_by(Question::chain, now + tick_calm);
    wake_within(tick_calm, now, effects);
  }
  used_at_ = now;
  rest(now, effects);
}

/// A directory that does not answer may be gone without a word.
void HomeMachine::rest(Instant now, HomeEffects& effects) {
  const bool is_at_rest = is_idle(now) && is_settled() && directories_.is_answering();
  if (std::exchange(is_at_rest_, is_at_rest) != is_at_rest) {
    effects.link.emplace_back(Rest{is_at_rest});
  }
}

/// Nothing is missing that a later tick could bring.
bool HomeMachine::is_settled() const {
  const bool has_account =
      dormancy_.is_stale() ? dormancy_.is_dormant() : directories_.is_connected();
  return config_.nodes.nodes.empty() || trust_.chain().is_closed() ||
         (has_account && !trust_.certificate().empty() && attachments_.is_settled());
}

HomeEffects HomeMachine::step(const AccountChanging& /*input*/, Instant now) {
  HomeEffects effects;
  dormancy_.expect_news(now);
  wake(now, effects);
  directories_.ask_by(Question::chain, now + DirectorySchedule::chain_period);
  wake_within(DirectorySchedule::chain_period, now, effects);
  return effects;
}

void HomeMachine::stay_awake(Instant now, HomeEffects& effects) {
  dormancy_.use(now);
  wake(now, effects);
}

void HomeMachine::wake(Instant now, HomeEffects& effects) {
  if (dormancy_.is_dormant()) {
    dormancy_.wake(now);
    directories_.ask_at(Question::chain, now);
    guests_.ask_all_at(now);
    ask_directory(now, effects);
    wake_within(tick_busy, now, effects);
  }
  const Idle idle{dormancy_.is_unused(now) && !config_.nodes.nodes.empty(), false};
  if (std::exchange(idle_told_, idle) != idle) {
    effects.link.emplace_back(idle);
  }
}

void HomeMachine::review_dormancy(Instant now, HomeEffects& effects) {
  if (!sessions_.all().empty() || direct_.is_waiting()) {
    dormancy_.use(now);
  }
  // After a long suspend its super-peers may be gone for good, and only a directory tells of
  // others.
  if (dormancy_.is_dormant() && attachments_.empty() && is_large_service(config_.nodes) &&
      clock_.now() - dormancy_.dozed_at() <= refresh_period_max) {
    const auto& id = config_.self.id.bytes;
    directories_.ask_by(Question::chain, now + refresh_spread * (id[1] * 256 + id[2]) / 65'536);
  } else if (attachments_.empty()) {  // Only a super-peer could wake it.
    dormancy_.expect_news(now);
    wake(now, effects);
  }
  if (dormancy_.is_dormant() && now < directories_.due(Question::chain) &&
      now < directories_.due(Question::certificate)) {
    return;
  }
  wake(now, effects);
  const bool are_known = guests_.are_known(now);
  if (const auto held = dormancy_.release(are_known, now)) {
    // A guest may have revoked a device while the home was dormant.
    HEARTH_PROBE(!guests_.empty(), "home: it wakes with guests");
    HEARTH_INVARIANT(guests_.were_polled_since(dormancy_.woke_at()) ||
                     now - dormancy_.woke_at() >= Dormancy::wait_max);
    drop_strangers(now, effects);
    for (const auto& request : *held) {
      std::visit([&](const auto& input) { take(input, now, effects); }, request);
    }
  }
  const auto period = std::min(config_.offline_grace / refreshes_per_grace, refresh_period_max);
  if (dormancy_.may_doze(now) && period >= refresh_period_min && are_known &&
      directories_.is_answering() && pending_.empty() &&
      now < directories_.due(Question::certificate) && !lan_.is_waiting() && has_heard(now)) {
    // Homes that came back together must not refresh together ever after.
    const auto spread = period * config_.self.id.bytes[0] / 1024;
    directories_.ask_at(Question::chain, devices_heard_ + period - spread);
    dormancy_.doze(clock_.now());
    drop_strangers(now, effects);
    idle_told_ = {true, true};
    effects.link.emplace_back(idle_told_);
  }
}

}  // namespace hearth::home
