#include "sim/world/sim_store.hpp"

#include "actors/events/event_object.hpp"

#include <algorithm>
#include <utility>

namespace hearth::sim {

namespace {

constexpr std::uint64_t put_least_ms = 10;
constexpr std::uint64_t put_most_ms = 200;
/// After this long a server gives up on a put.
constexpr Millis put_patience{20'000};

ErrorCode error_during(drill::StoreOutage how) {
  switch (how) {
    case drill::StoreOutage::down: return ErrorCode::unreachable;
    case drill::StoreOutage::full: return ErrorCode::disk_full;
    case drill::StoreOutage::refusing: return ErrorCode::not_allowed;
    case drill::StoreOutage::unanswered: break;
  }
  return ErrorCode::timed_out;
}

}  // namespace

SimStore::SimStore(Timers& timers, Random random) : timers_(timers), random_(std::move(random)) {}

void SimStore::put(const events::PutObject& object, const std::function<void(ErrorCode)>& done) {
  const Millis way(random_.between(put_least_ms, put_most_ms));
  timers_.after(way, [this, object, done, way] {
    const auto error = outages_.empty() ? ErrorCode::none : error_during(outages_.back());
    const bool is_unanswered = error == ErrorCode::timed_out;
    if (error == ErrorCode::none || is_unanswered) {
      objects_[object.key] = object.lines;
      written_[object.key] = object.lines;
    }
    timers_.after(is_unanswered ? put_patience : way, [done, error] { done(error); });
  });
}

void SimStore::end_outage(drill::StoreOutage how) {
  if (const auto found = std::find(outages_.begin(), outages_.end(), how);
      found != outages_.end()) {
    outages_.erase(found);
  }
}

/// It spares a node's first object, because a reader cannot tell its loss from its expiry.
bool SimStore::damage(const drill::DamageStore& fault) {
  std::vector<events::ObjectName> whole;
  for (const auto& [key, lines] : objects_) {
    const auto name = events::name_in(key);
    const auto original = written_.find(key);
    if (name && name->first > 1 && original != written_.end() && original->second == lines) {
      whole.push_back(*name);
    }
  }
  if (whole.size() < std::size_t{fault.lost} + fault.corrupted) {
    return false;
  }
  for (std::uint32_t i = 0; i < fault.lost + fault.corrupted; ++i) {
    std::swap(whole[random_.below(whole.size())], whole.back());
    auto name = std::move(whole.back());
    whole.pop_back();
    auto lines = std::move(objects_.extract(events::key_of(name)).mapped());
    if (i >= fault.lost) {
      lines[random_.below(lines.size())] ^= 1;
      name.hash = fault.forged ? events::hash_of_lines(lines) : name.hash;
      objects_[events::key_of(name)] = std::move(lines);
    }
  }
  return true;
}

SimSpool::SimSpool(SimStore& store, SpoolHistory history)
    : store_(store), history_(store.spools().emplace_back(std::move(history))) {}

NodeActor SimSpool::actor() {
  emit();
  return node_actor<events::SpoolMachine>(
      std::make_shared<events::SpoolMachine>(history_.source, *history_.clock),
      [weak = weak_from_this()](const events::SpoolMachine::Command& command) {
        if (const auto self = weak.lock(); self && self->history_.is_running) {
          std::visit([&self](const auto& what) { self->take(what); }, command);
        }
      },
      machine_.spawned());
}

void SimSpool::emit() {
  machine_(TelemetryEvent{"drill", {{"serial", static_cast<std::int64_t>(++history_.emitted)}}});
  store_.timers().after(emit_period, [weak = weak_from_this()] {
    if (const auto self = weak.lock(); self && self->history_.is_running) {
      self->emit();
    }
  });
}

void SimSpool::take(const events::PutObject& object) {
  store_.put(object, [weak = weak_from_this()](ErrorCode error) {
    if (const auto self = weak.lock(); self && self->history_.is_running) {
      self->machine_(events::PutEnded{error});
    }
  });
}

void SimSpool::take(const events::SpoolStatus& status) {
  if (status.accepted > history_.status.accepted) {
    history_.accepted_at.emplace(status.next - 1, store_.timers().now());
  }
  history_.status = status;
}

}  // namespace hearth::sim
