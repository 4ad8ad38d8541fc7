#include "actors/link/data_pool_machine.hpp"

#include "messages/base/invariant.hpp"
#include "messages/base/probe.hpp"

#include <algorithm>

namespace hearth::link {
namespace {

constexpr DataJob declines_above = DataJob{1} << 63U;
/// Caps the measured round trip, which is far too long if the handshake lost a packet.
constexpr Millis round_trip_most{1000};
/// The timeout, on top of four round trips, for replacing an idle connection that turned out dead.
constexpr Millis doubt_patience{1000};

Millis whole(std::chrono::microseconds round_trip) {
  return std::min(std::chrono::ceil<Millis>(round_trip), round_trip_most);
}

}  // namespace

DataPoolMachine::DataPoolMachine(const Config& config, IsDelivered is_delivered)
    : config_(config),
      is_delivered_(std::move(is_delivered)),
      policy_(config.role, config.seed),
      last_decline_(declines_above) {}

PoolCounts DataPoolMachine::counts() const {
  auto counts = counts_;
  for (const auto& [id, site] : sites_) {
    counts.parked += site.parked.size();
  }
  return counts;
}

PoolEffects DataPoolMachine::want(ParkingWish wish, Instant now) {
  PoolEffects out;
  policy_.want(std::move(wish), now);
  rebalance(now, out);
  return out;
}

PoolEffects DataPoolMachine::open(DataJob job, DataRequest request, Instant now) {
  PoolEffects out;
  const auto place = id_of(request.place);
  auto& site = sites_[place];
  site.place = request.place;
  if (request.order) {
    ++(site.parked.empty() ? counts_.misses : counts_.hits);
    streams_.emplace(job, request.peer);
    policy_.stream_began(request.peer, place, now);
  }
  const auto deadline = now + request.patience;
  jobs_.emplace(job, Job{std::move(request), place});
  set_job_deadline(job, deadline);
  find_connection(job, now, out);
  rebalance(now, out);
  return out;
}

PoolEffects DataPoolMachine::forget(DataJob job, Instant now) {
  PoolEffects out;
  drop_job(job, out);
  release(job, now);
  rebalance(now, out);
  return out;
}

/// Sends a job's stream request on an idle connection, or dials. A round-trip probe always dials.
void DataPoolMachine::find_connection(DataJob id, Instant now, PoolEffects& out) {
  auto& job = jobs_.at(id);
  auto& site = sites_.at(job.place);
  if (job.request.order && !site.parked.empty()) {
    return send_order(id, *site.parked.begin(), now, out);
  }
  if (job.request.order) {
    site.waiting.insert(id);
  }
  job.dial = dial(job.place, id, now, out);
}

void DataPoolMachine::stop_waiting(DataJob id) {
  auto& job = jobs_.at(id);
  auto& site = sites_.at(job.place);
  site.waiting.erase(id);
  if (const auto dial = std::exchange(job.dial, 0); dial != 0) {
    connections_.at(dial).job = 0;
    site.spare.insert(dial);
  }
}

void DataPoolMachine::send_order(DataJob job_id, DataId id, Instant now, PoolEffects& out) {
  stop_waiting(job_id);
  auto& job = jobs_.at(job_id);
  if (job.ordered != 0) {
    close(job.ordered, true, out);
  }
  auto& connection = connections_.at(id);
  sites_.at(job.place).parked.erase(id);
  connection.was_parked = connection.state == State::parked && !job.is_retry;
  connection.state = State::asking;
  connection.since = now;
  connection.job = job_id;
  job.ordered = id;
  const auto& order = *job.request.order;
  out.emplace_back(SendData{id, connection.preface.order(order)});
  if (std::holds_alternative<DeclinePair>(order)) {
    close(id, false, out);
    return drop_job(job_id, out);
  }
  const auto ack_due = now + 2 * whole(connection.round_trip) + ack_slack;
  set_deadline(id, connection.was_parked ? std::optional(ack_due) : std::nullopt);
  if (const auto* accept = std::get_if<relay::AcceptStream>(&order)) {
    connection.pair = accept->pair;
    return hand_over(id, out);
  }
  set_job_deadline(job_id, now + job.request.patience);
}

void DataPoolMachine::hand_over(DataId id, PoolEffects& out) {
  auto& connection = connections_.at(id);
  const auto job = std::exchange(connection.job, 0);
  const bool is_watched = connection.was_parked && config_.role == Role::home;
  out.emplace_back(HandOverData{job, id, connection.round_trip, connection.was_parked, is_watched,
                                connection.since});
  jobs_.at(job).ordered = 0;
  drop_job(job, out);
  if (is_watched) {
    connection.state = State::watched;
    return;
  }
  if (connection.was_parked) {
    policy_.worked(connection.place);
  }
  erase(id);
}

void DataPoolMachine::fail(DataJob id, const Error& why, Instant now, PoolEffects& out) {
  drop_job(id, out);
  release(id, now);
  if (id < declines_above) {
    out.emplace_back(FailData{id, why});
  }
}

void DataPoolMachine::drop_job(DataJob id, PoolEffects& out) {
  const auto job = jobs_.find(id);
  if (job == jobs_.end()) {
    return;
  }
  stop_waiting(id);
  if (job->second.ordered != 0) {
    close(job->second.ordered, true, out);
  }
  job_deadlines_.erase({job->second.deadline, id});
  jobs_.erase(job);
}

void DataPoolMachine::release(DataJob id, Instant now) {
  if (const auto stream = streams_.extract(id)) {
    policy_.stream_ended(stream.mapped(), now);
  }
}

/// Handles a stream request that TCP did not acknowledge on connection `id`: on another connection
/// a client repeats it, and a home cancels the stream. Idle connections to the same destination
/// that predate the request are closed, as they may be dead too.
void DataPoolMachine::doubt(DataId id, bool is_closed, Instant now, PoolEffects& out) {
  auto& connection = connections_.at(id);
  auto& site = sites_.at(connection.place);
  HEARTH_PROBE(config_.role == Role::home, "pool: a home's parked connection is dead");
  HEARTH_PROBE(config_.role != Role::home, "pool: a client's parked connection is dead");
  ++counts_.dead;
  set_deadline(id, std::nullopt);
  for (const auto other : std::set(site.parked)) {
    if (connections_.at(other).since <= connection.since) {
      close(other, true, out);
    }
  }
  if (connection.job == 0) {
    connection.job = ++last_decline_;
    jobs_.emplace(connection.job,
                  Job{{site.place, {}, DeclinePair{connection.pair}}, connection.place, {}, 0, id});
  }
  const auto job = connection.job;
  set_job_deadline(job, now + doubt_patience + 4 * whole(connection.round_trip));
  if (is_closed) {
    close(id, true, out);
  }
  jobs_.at(job).is_retry = true;
  find_connection(job, now, out);
}

/// If TCP has acknowledged the job's stream request after all, cancels the retry and returns true.
bool DataPoolMachine::settle_doubt(DataJob id, Instant now, PoolEffects& out) {
  auto& job = jobs_.at(id);
  if (job.dial == 0 || job.ordered == 0 || !is_delivered_(job.ordered)) {
    return false;
  }
  stop_waiting(id);
  if (connections_.at(job.ordered).state == State::watched) {
    close(job.ordered, false, out);
    drop_job(id, out);
  } else {
    set_job_deadline(id, now + job.request.patience);
  }
  return true;
}

DataId DataPoolMachine::dial(const PlaceId& place, DataJob job, Instant now, PoolEffects& out) {
  auto& site = sites_.at(place);
  const auto id = ++last_id_;
  ++site.connections;
  connections_.emplace(id, Connection{place, DataInitiator(site.place.key, config_.role),
                                      State::dialling, job, now});
  set_deadline(id,
               now + (config_.role == Role::home ? home_connect_timeout : client_connect_timeout));
  out.emplace_back(DialData{id, site.place.endpoints});
  return id;
}

PoolEffects DataPoolMachine::connected(DataId id, Instant now) {
  PoolEffects out;
  const auto found = connections_.find(id);
  if (found != connections_.end() && found->second.state == State::dialling) {
    found->second.state = State::shaking;
    found->second.since = now;
    set_deadline(id, now + handshake_patience);
    out.emplace_back(SendData{id, found->second.preface.first_flight()});
  }
  return out;
}

std::size_t DataPoolMachine::wants(DataId id) const {
  const auto found = connections_.find(id);
  if (found == connections_.end() || found->second.state == State::dialling) {
    return 0;
  }
  // Nothing should arrive on an idle connection. Reading one byte detects that it was closed.
  return found->second.state == State::parked ? 1 : found->second.preface.wants();
}

PoolEffects DataPoolMachine::bytes(DataId id, BytesView bytes, Instant now) {
  PoolEffects out;
  const auto found = connections_.find(id);
  if (found == connections_.end()) {
    return out;
  }
  auto& connection = found->second;
  const auto fed = connection.state == State::parked
                       ? Error{ErrorCode::message_malformed, "bytes on a parked connection"}
                       : connection.preface.feed(bytes);
  if (!fed && connection.state == State::asking) {
    fail(connection.job, fed.error(), now, out);
  } else if (!fed) {
    lose(id, fed.error(), now, out);
  } else if (connection.preface.ready()) {
    take_ready(id, now, out);
  } else if (connection.preface.done()) {
    hand_over(id, out);
  }
  rebalance(now, out);
  return out;
}

void DataPoolMachine::take_ready(DataId id, Instant now, PoolEffects& out) {
  auto& connection = connections_.at(id);
  auto& site = sites_.at(connection.place);
  connection.round_trip =
      std::chrono::duration_cast<std::chrono::microseconds>(now - connection.since);
  if (const auto owner = connection.job; owner != 0 && !jobs_.at(owner).request.order) {
    out.emplace_back(HandOverData{owner, 0, connection.round_trip});
    drop_job(owner, out);
  }
  while (!site.waiting.empty()) {
    const auto job = connection.job != 0 ? connection.job : *site.waiting.begin();
    if (!settle_doubt(job, now, out)) {
      stop_waiting(job);
      site.spare.erase(id);
      return send_order(job, id, now, out);
    }
  }
  if (site.parked.size() >= site.target) {
    return close(id, true, out);
  }
  site.spare.erase(id);
  site.parked.insert(id);
  connection.state = State::parked;
  connection.since = now;
  set_deadline(id, now + policy_.draw_life());
  out.emplace_back(SendData{id, connection.preface.park()});
}

PoolEffects DataPoolMachine::closed(DataId id, Instant now) {
  PoolEffects out;
  if (connections_.contains(id)) {
    lose(id, {ErrorCode::unreachable, "the stream's connection ended before the stream began"}, now,
         out);
    rebalance(now, out);
  }
  return out;
}

void DataPoolMachine::lose(DataId id, const Error& why, Instant now, PoolEffects& out) {
  const auto& connection = connections_.at(id);
  const auto job = connection.job;
  if (connection.state == State::asking || connection.state == State::watched) {
    return lose_ordered(id, why, now, out);
  }
  const bool has_lasted =
      connection.state == State::parked && now - connection.since >= refusal_window;
  has_lasted ? policy_.worked(connection.place) : policy_.failed(connection.place, now);
  const bool may_redial = connection.state == State::shaking && config_.role == Role::home &&
                          why.code == ErrorCode::unreachable;
  if (job == 0 || settle_doubt(job, now, out)) {
    return close(id, true, out);
  }
  close(id, true, out);
  if (may_redial && jobs_.at(job).redials++ < redials_max) {
    return find_connection(job, now, out);
  }
  fail(job, why, now, out);
}

void DataPoolMachine::lose_ordered(DataId id, const Error& why, Instant now, PoolEffects& out) {
  const auto& connection = connections_.at(id);
  const auto job = connection.job;
  const bool is_lost = connection.was_parked && !is_delivered_(id);
  if (is_lost && (job == 0 || jobs_.at(job).dial == 0)) {
    return doubt(id, true, now, out);
  }
  close(id, is_lost || job != 0, out);
  if (job != 0 && !is_lost) {
    fail(job, why, now, out);
  }
}

void DataPoolMachine::close(DataId id, bool abort, PoolEffects& out) {
  erase(id);
  out.emplace_back(CloseData{id, abort});
}

void DataPoolMachine::erase(DataId id) {
  set_deadline(id, std::nullopt);
  const auto entry = connections_.extract(id);
  auto& site = sites_.at(entry.mapped().place);
  site.spare.erase(id);
  site.parked.erase(id);
  --site.connections;
  if (const auto job = jobs_.find(entry.mapped().job); job != jobs_.end()) {
    (job->second.dial == id ? job->second.dial : job->second.ordered) = 0;
  }
}

void DataPoolMachine::rebalance(Instant now, PoolEffects& out) {
  for (auto& [id, site] : sites_) {
    site.target = 0;
  }
  for (auto& [id, target] : policy_.targets(now)) {
    auto& site = sites_[id];
    site.place = std::move(target.place);
    site.target = target.count;
    while (target.may_dial && site.parked.size() + site.spare.size() < site.target) {
      site.spare.insert(dial(id, 0, now, out));
    }
  }
  for (auto& [id, site] : sites_) {
    while (site.waiting.empty() && site.parked.size() + site.spare.size() > site.target) {
      close(site.spare.empty() ? *site.parked.begin() : *site.spare.rbegin(), true, out);
    }
  }
  std::erase_if(sites_, [](const auto& each) { return each.second.connections == 0; });
  HEARTH_INVARIANT(deadlines_.size() <= connections_.size() &&
                   job_deadlines_.size() == jobs_.size());
  policy_changes_ = policy_.next_change(now);
}

void DataPoolMachine::set_deadline(DataId id, std::optional<Instant> deadline) {
  if (const auto before = std::exchange(connections_.at(id).deadline, deadline)) {
    deadlines_.erase({*before, id});
  }
  if (deadline) {
    deadlines_.emplace(*deadline, id);
  }
}

void DataPoolMachine::set_job_deadline(DataJob id, Instant deadline) {
  job_deadlines_.erase({std::exchange(jobs_.at(id).deadline, deadline), id});
  job_deadlines_.emplace(deadline, id);
}

std::optional<Instant> DataPoolMachine::next_tick() const {
  auto next = policy_changes_;
  for (const auto* due : {&deadlines_, &job_deadlines_}) {
    if (!due->empty() && (!next || due->begin()->first < *next)) {
      next = due->begin()->first;
    }
  }
  return next;
}

PoolEffects DataPoolMachine::tick(Instant now) {
  PoolEffects out;
  while (!deadlines_.empty() && deadlines_.begin()->first <= now) {
    expire(deadlines_.begin()->second, now, out);
  }
  while (!job_deadlines_.empty() && job_deadlines_.begin()->first <= now) {
    if (const auto job = job_deadlines_.begin()->second; !settle_doubt(job, now, out)) {
      fail(job, {ErrorCode::timed_out, "the stream did not begin in time"}, now, out);
    }
  }
  rebalance(now, out);
  return out;
}

void DataPoolMachine::expire(DataId id, Instant now, PoolEffects& out) {
  const auto& connection = connections_.at(id);
  switch (connection.state) {
    case State::dialling:
      return lose(id, {ErrorCode::unreachable, "no address of the stream answers"}, now, out);
    case State::shaking:
      return lose(id, {ErrorCode::timed_out, "the stream did not begin in time"}, now, out);
    case State::parked: return close(id, true, out);
    case State::asking:
    case State::watched: break;
  }
  if (!is_delivered_(id)) {
    return doubt(id, false, now, out);
  }
  policy_.worked(connection.place);
  connection.state == State::watched ? close(id, false, out) : set_deadline(id, std::nullopt);
}

}  // namespace hearth::link
