#include "sim/world/sim_splicer.hpp"

#include "sim/world/sim_socket.hpp"

#include <algorithm>
#include <utility>

namespace hearth::sim {

namespace {

/// Bytes under way to a slow reader; beyond, the other side is no longer read.
constexpr std::size_t pair_holds = std::size_t{512} << 10U;

}  // namespace

SimSplicer::SimSplicer(Network& network, Timers& timers, Listener listener, SpliceRules& engine,
                       relay::ShareLimits limits)
    : network_(network),
      timers_(timers),
      engine_(engine),
      host_(listener.host),
      shares_(limits),
      next_turn_(timers, [this] { run_turns(); }) {
  network_.listen(
      host_, listener.port,
      task_sink(network, timers, alive_, [this](SocketEvent& event) { on_event(event); }));
}

SimSplicer::Leg* SimSplicer::find(relay::ConnectionId id) {
  const auto found = legs_.find(id);
  return found == legs_.end() ? nullptr : &found->second;
}

std::vector<IdleConnection> SimSplicer::idle() const {
  std::vector<IdleConnection> all;
  for (const auto& [id, leg] : legs_) {
    if (leg.other == 0) {
      all.push_back({leg.host, leg.since});
    }
  }
  return all;
}

void SimSplicer::charge_connection(bool is_for_a_browser) {
  auto& processor = network_.processor_of(host_);
  processor.charge_call(processor.cost_for(is_for_a_browser, processor.service.connection),
                        timers_.now());
}

void SimSplicer::post(Task task) {
  timers_.after(std::chrono::microseconds(20),
                [this, alive = std::weak_ptr(alive_), work = std::move(task)] {
                  if (!alive.expired()) {
                    apply(work(timers_.now()));
                  }
                });
}

void SimSplicer::adopt(OpenedData opened, const Adopted& adopted) {
  using Kind = SocketEvent::Kind;
  const auto socket = opened.socket->id();
  const auto tell = [this, socket](Kind kind, Bytes bytes) {
    SocketEvent event{kind, socket, std::move(bytes)};
    on_event(event);
  };
  SocketHandlers handlers;
  handlers.bytes = [tell](Bytes bytes) { tell(Kind::bytes, std::move(bytes)); };
  handlers.finished = [tell] { tell(Kind::finished, {}); };
  handlers.room = [tell](std::size_t /*under_way*/) { tell(Kind::room, {}); };
  handlers.closed = [tell] { tell(Kind::closed, {}); };
  opened.socket->hand_to(std::move(handlers));
  const auto id = add_leg(socket);
  legs_.at(id).inbox = std::move(opened.unread);
  legs_.at(id).adopted = std::move(opened.socket);
  apply(adopted(id, timers_.now()));
}

relay::ConnectionId SimSplicer::add_leg(SocketId socket) {
  const auto id = ++last_;
  legs_[id].socket = socket;
  legs_[id].host = network_.host_of(Network::peer_of(socket));
  legs_[id].since = timers_.now();
  by_socket_[socket] = id;
  return id;
}

void SimSplicer::on_event(SocketEvent& event) {
  using Kind = SocketEvent::Kind;
  if (event.kind == Kind::accepted) {
    const auto id = add_leg(event.socket);
    const auto source = std::to_string(static_cast<std::size_t>(legs_.at(id).host));
    apply(engine_.accepted(id, source, timers_.now()));
    engine_.waited(Millis(event.count));
    return;
  }
  const auto found = by_socket_.find(event.socket);
  if (found == by_socket_.end()) {
    return;
  }
  const auto id = found->second;
  auto& leg = legs_.at(id);
  switch (event.kind) {
    case Kind::bytes:
      if (leg.inbox.empty()) {
        leg.inbox = std::move(event.bytes);
      } else {
        leg.inbox.insert(leg.inbox.end(), event.bytes.begin(), event.bytes.end());
      }
      break;
    case Kind::finished: leg.finished = true; break;
    case Kind::room:
      if (leg.other != 0) {
        pump(leg.other);
      }
      return;
    case Kind::closed: return broken(id);
    default: return;
  }
  pump(id);
}

/// Hands a preface to the machine as it wants it, and the bytes of a joined leg to the other.
void SimSplicer::pump(relay::ConnectionId id) {
  auto* leg = find(id);
  while (leg != nullptr && leg->other == 0 && leg->wanted > 0 && !leg->inbox.empty()) {
    const auto count = std::min(std::exchange(leg->wanted, 0), leg->inbox.size());
    const Bytes part(leg->inbox.begin(), leg->inbox.begin() + static_cast<std::ptrdiff_t>(count));
    leg->inbox.erase(leg->inbox.begin(), leg->inbox.begin() + static_cast<std::ptrdiff_t>(count));
    apply(engine_.bytes(id, part, timers_.now()));
    leg = find(id);
  }
  if (leg == nullptr) {
    return;
  }
  if (leg->other == 0) {
    if (leg->finished && leg->inbox.empty()) {
      broken(id);  // It leaves before it was joined.
    }
    return;
  }
  review(id, *leg);
  run_turns();
}

/// Asks for a turn if the joined `leg` can move bytes, and stops reading it while too many wait.
void SimSplicer::review(relay::ConnectionId id, Leg& leg) {
  const bool has_room = network_.under_way(find(leg.other)->socket) < pair_holds;
  const bool full = !has_room || leg.inbox.size() >= pair_holds;
  if (full != leg.paused) {
    leg.paused = full;
    full ? network_.pause(leg.socket) : network_.resume(leg.socket);
  }
  if (has_room && !leg.inbox.empty()) {
    shares_.want(id);
  }
  if (leg.finished && leg.inbox.empty() && !std::exchange(leg.drained, true)) {
    apply(engine_.drained(id, timers_.now()));
  }
}

void SimSplicer::run_turns() {
  while (const auto turn = shares_.next(timers_.now())) {
    take_turn(*turn);
  }
  next_turn_.set(shares_.next_at());
}

void SimSplicer::take_turn(const relay::FairShares::Turn& turn) {
  auto& leg = legs_.at(turn.connection);
  auto* other = find(leg.other);
  const auto count = other == nullptr ? 0 : std::min<std::size_t>(turn.bytes, leg.inbox.size());
  if (const auto account = shares_.used(turn, count, timers_.now())) {
    engine_.throttled(*account);
  }
  if (count == 0) {
    return;
  }
  auto chunk = std::exchange(leg.inbox, {});
  leg.inbox.assign(chunk.begin() + static_cast<std::ptrdiff_t>(count), chunk.end());
  chunk.resize(count);
  engine_.moved(turn.connection, count);
  if (passing) {
    passing((leg.is_home ? *other : leg).host, (leg.is_home ? leg : *other).host, leg.is_home,
            chunk);
  }
  network_.send(other->socket, std::move(chunk));
  review(turn.connection, leg);
}

void SimSplicer::broken(relay::ConnectionId id) {
  auto* leg = find(id);
  if (leg == nullptr) {
    return;
  }
  perform(relay::Close{id, true});
  apply(engine_.broken(id, timers_.now()));
}

// ---- effects ----

void SimSplicer::apply(SpliceEffects effects) {
  for (auto& effect : effects) {
    std::visit([this](const auto& each) { this->perform(each); }, effect);
  }
  tick_when_due();
}

void SimSplicer::perform(const relay::ReadUpTo& effect) {
  if (auto* leg = find(effect.connection); leg != nullptr) {
    leg->wanted = effect.bytes;
    if (!leg->inbox.empty()) {
      pump_later(effect.connection);
    }
  }
}

/// Not from inside the machine's own step.
void SimSplicer::pump_later(relay::ConnectionId id) {
  timers_.after(std::chrono::nanoseconds(1), [this, alive = std::weak_ptr(alive_), id] {
    if (!alive.expired()) {
      pump(id);
    }
  });
}

void SimSplicer::perform(const relay::SendBytes& effect) {
  if (auto* leg = find(effect.connection); leg != nullptr) {
    network_.send(leg->socket, effect.bytes);
  }
}

void SimSplicer::perform(const relay::Join& effect) {
  auto* client = find(effect.client);
  auto* home = find(effect.home);
  if (client == nullptr || home == nullptr) {
    return;
  }
  if (!home->adopted) {  // An edge has paid when it began to call.
    auto& processor = network_.processor_of(host_);
    processor.charge(processor.service.connection, timers_.now());
  }
  network_.use_for_households(client->socket);
  network_.use_for_households(home->socket);
  client->other = effect.home;
  home->other = effect.client;
  home->is_home = true;
  shares_.open(effect.home, effect.payer);
  shares_.open(effect.client, effect.payer);
  pump_later(effect.client);
  pump_later(effect.home);
}

void SimSplicer::perform(const relay::ShutDown& effect) {
  if (auto* leg = find(effect.connection); leg != nullptr) {
    network_.shut_down(leg->socket);
  }
}

void SimSplicer::perform(const relay::Close& effect) {
  auto* leg = find(effect.connection);
  if (leg == nullptr) {
    return;
  }
  if (auto* other = find(leg->other); other != nullptr) {
    other->other = 0;
    other->wanted = 0;
  }
  shares_.close(effect.connection, timers_.now());
  network_.close(leg->socket, effect.abort);
  by_socket_.erase(leg->socket);
  legs_.erase(effect.connection);
}

void SimSplicer::tick_when_due() {
  const auto due = engine_.next_tick();
  if (!due || (tick_at_ && *tick_at_ <= *due)) {
    return;
  }
  tick_at_ = *due;
  const auto wait = std::max(*due - timers_.now(), Instant::duration{0});
  timers_.after(wait, [this, alive = std::weak_ptr(alive_), at = *due] {
    if (!alive.expired() && tick_at_ == at) {
      tick_at_.reset();
      apply(engine_.tick(timers_.now()));
    }
  });
}

}  // namespace hearth::sim
