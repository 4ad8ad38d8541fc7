#include "actors/home/door_machine.hpp"

#include "actors/link/prelude.hpp"
#include "messages/base/probe.hpp"

#include <algorithm>
#include <variant>

namespace hearth::home {

DoorEffects DoorMachine::set(SetDoor door) {
  door_ = std::move(door);
  std::vector<DoorId> barred;
  for (const auto& [id, connection] : connections_) {
    const bool lost_key =
        connection.preface.proven() && find_key(connection.preface.name()) == nullptr;
    if (lost_key || !admits(connection.source)) {
      barred.push_back(id);
    }
  }
  HEARTH_PROBE(!barred.empty(), "door: a waiting connection loses its key");
  DoorEffects out;
  for (const auto id : barred) {
    close(id, out);
  }
  return out;
}

bool DoorMachine::is_near(const AddressRange& source) const {
  const auto has_it = [&source](const AddressRange& subnet) { return subnet.contains(source); };
  return std::any_of(door_.subnets.begin(), door_.subnets.end(), has_it);
}

bool DoorMachine::admits_session(const AddressRange& source) const {
  return door_.takes_sessions && is_near(source);
}

bool DoorMachine::admits(const AddressRange& source) const {
  return admits_session(source) ||
         (!door_.keys.empty() && (door_.allows_internet || is_near(source)));
}

const DoorKey* DoorMachine::find_key(const link::DataKeyName& name) const {
  const auto found = std::find_if(door_.keys.begin(), door_.keys.end(),
                                  [&name](const DoorKey& each) { return each.key.name == name; });
  return found == door_.keys.end() ? nullptr : &*found;
}

DoorEffects DoorMachine::accepted(DoorId id, const AddressRange& source, Instant now) {
  DoorEffects out;
  if (!admits(source)) {
    ++counts_.refused;
    out.closes.push_back(id);
    return out;
  }
  connections_.emplace(id, Connection{source, now + proof_patience});
  unproven_.add(id, source.source().address());
  if (unproven_.size() > unproven_max) {
    close(unproven_.victim(), out);
  }
  return out;
}

std::size_t DoorMachine::wants(DoorId id) const {
  const auto found = connections_.find(id);
  return found == connections_.end() ? 0 : found->second.preface.wants();
}

DoorEffects DoorMachine::received(DoorId id, BytesView bytes, Instant now) {
  DoorEffects out;
  auto& connection = connections_.at(id);
  if (auto& first = connection.first; first.size() < link::data_prelude_bytes) {
    first.insert(first.end(), bytes.begin(), bytes.end());
    if (first.size() == link::data_prelude_bytes && link::may_begin_prelude(first) &&
        admits_session(connection.source)) {
      out.sessions.emplace_back(id, std::move(first));
      closed(id);
      return out;
    }
  }
  auto& preface = connection.preface;
  auto answer = preface.feed(bytes, [this](Role role, const link::DataKeyName& name) {
    const auto* known = role == Role::client ? find_key(name) : nullptr;
    return known == nullptr ? nullptr : &known->key;
  });
  // Look the key up again: it may have been withdrawn since the client named it in its first bytes.
  const auto* known = answer && preface.proven() ? find_key(preface.name()) : nullptr;
  if (!answer || (preface.proven() && known == nullptr)) {
    close(id, out);
    return out;
  }
  if (known == nullptr) {
    return out;
  }
  connection.client = known->client;
  if (!answer.value().empty()) {
    out.sends.emplace_back(id, std::move(answer.value()));
  }
  if (preface.order()) {
    ask(id, now, out);
  } else if (preface.parked() && connection.state == State::unproven) {
    park(id, now, out);
  }
  return out;
}

void DoorMachine::park(DoorId id, Instant now, DoorEffects& out) {
  auto& parked = connections_.at(id);
  unproven_.remove(id);
  parked.state = State::parked;
  parked.deadline = now + parked_life;
  const auto is_sibling = [client = parked.client](const auto& entry) {
    return entry.second.state == State::parked && entry.second.client == client;
  };
  if (std::cmp_greater(std::count_if(connections_.begin(), connections_.end(), is_sibling),
                       parked_per_client_max)) {
    close(std::find_if(connections_.begin(), connections_.end(), is_sibling)->first, out);
  }
}

void DoorMachine::ask(DoorId id, Instant now, DoorEffects& out) {
  auto& asking = connections_.at(id);
  unproven_.remove(id);
  asking.state = State::asking;
  asking.deadline = now + answer_patience;
  const auto& order = asking.preface.order();
  const auto* open = order ? std::get_if<relay::OpenStream>(&*order) : nullptr;
  const auto is_asking = [](const auto& entry) { return entry.second.state == State::asking; };
  if (open == nullptr) {
    close(id, out);
  } else if (std::cmp_greater(std::count_if(connections_.begin(), connections_.end(), is_asking),
                              asking_max)) {
    out.sends.emplace_back(id, asking.preface.status(ErrorCode::limit_reached));
    close(id, out);
  } else {
    out.opens.push_back({id, asking.client, open->sealed_request});
  }
}

DoorEffects DoorMachine::refuse(const RefuseDirect& order) {
  DoorEffects out;
  const auto found = connections_.find(order.connection);
  if (found != connections_.end() && found->second.state == State::asking) {
    out.sends.emplace_back(order.connection, found->second.preface.status(order.why));
    close(order.connection, out);
  }
  return out;
}

std::optional<Bytes> DoorMachine::hand_over(DoorId id) {
  const auto found = connections_.find(id);
  if (found == connections_.end() || found->second.state != State::asking) {
    return std::nullopt;
  }
  auto status = found->second.preface.status(ErrorCode::none);
  connections_.erase(found);
  ++counts_.streams;
  return status;
}

void DoorMachine::closed(DoorId id) {
  unproven_.remove(id);
  connections_.erase(id);
}

void DoorMachine::close(DoorId id, DoorEffects& out) {
  counts_.refused += connections_.at(id).state == State::unproven ? 1 : 0;
  closed(id);
  out.closes.push_back(id);
}

DoorEffects DoorMachine::tick(Instant now) {
  std::vector<DoorId> late;
  for (const auto& [id, connection] : connections_) {
    if (connection.deadline <= now) {
      late.push_back(id);
    }
  }
  DoorEffects out;
  for (const auto id : late) {
    close(id, out);
  }
  if (!door_.beacons.empty() && now >= beacons_due_) {
    beacons_due_ = now + beacon_period;
    out.beacons = door_.beacons;
  }
  return out;
}

std::optional<Instant> DoorMachine::next_tick() const {
  auto next = door_.beacons.empty() ? std::nullopt : std::optional(beacons_due_);
  for (const auto& [id, connection] : connections_) {
    next = std::min(next.value_or(Instant::max()), connection.deadline);
  }
  return next;
}

std::vector<NodeId> DoorMachine::parked_clients() const {
  std::vector<NodeId> clients;
  for (const auto& [id, connection] : connections_) {
    if (connection.state != State::unproven) {
      clients.push_back(connection.client);
    }
  }
  return clients;
}

DoorCounts DoorMachine::counts() const {
  return {connections_.size(), counts_.streams, counts_.refused};
}

}  // namespace hearth::home
