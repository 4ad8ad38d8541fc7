#include "actors/link/parking_policy.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace hearth::link {

PlaceId id_of(const DataPlace& place) {
  PlaceId id(place.key.name.bytes.begin(), place.key.name.bytes.end());
  for (const auto& endpoint : place.endpoints) {
    id += endpoint.host + ' ' + std::to_string(endpoint.port) + ' ';
  }
  return id;
}

void ParkingPolicy::want(ParkingWish wish, Instant now) {
  auto& peer = peers_[wish.peer];
  peer.places.erase(wish.path);
  for (auto& place : wish.places) {
    const auto id = id_of(place);
    peer.places[wish.path].push_back(id);
    places_[id].place = std::move(place);
  }
  if (wish.is_use) {
    peer.used_until = now + use_lasts;
  }
  forget_unused();
}

void ParkingPolicy::forget_unused() {
  std::erase_if(peers_, [](const auto& each) {
    return each.second.places.empty() && each.second.streams == 0;
  });
  std::set<PlaceId> named;
  for (const auto& [id, peer] : peers_) {
    for (const auto& [path, places] : peer.places) {
      named.insert(places.begin(), places.end());
    }
  }
  std::erase_if(places_, [&](const auto& each) { return !named.contains(each.first); });
}

void ParkingPolicy::stream_began(const NodeId& peer, const PlaceId& place, Instant now) {
  auto& user = peers_[peer];
  ++user.streams;
  user.last_place = place;
  if (const auto found = places_.find(place); found != places_.end()) {
    auto& known = found->second;
    if (now < std::exchange(known.recent_until, now + load_window)) {
      known.loaded_until = now + load_window;
    }
  }
}

void ParkingPolicy::stream_ended(const NodeId& peer, Instant now) {
  auto& user = peers_.at(peer);
  user.used_until = now + use_lasts;
  user.streamed_until = now + load_window;
  if (--user.streams == 0 && user.places.empty()) {
    peers_.erase(peer);
  }
}

void ParkingPolicy::failed(const PlaceId& place, Instant now) {
  const auto found = places_.find(place);
  if (found == places_.end() || now < found->second.paused_until) {
    return;  // Connections that fail together count once.
  }
  auto& known = found->second;
  const auto doublings = std::min(known.failures++, 8U);
  known.paused_until = now + std::min<Millis>(pause_most, pause_first * (1U << doublings));
}

void ParkingPolicy::worked(const PlaceId& place) {
  if (const auto found = places_.find(place); found != places_.end()) {
    found->second.failures = 0;
  }
}

std::size_t ParkingPolicy::count_for(const Peer& peer, const PlaceId& id, bool is_first,
                                     Instant now) const {
  if (peer.streams == 0 && now >= peer.used_until) {
    return 0;
  }
  if (is_first || id == peer.last_place) {
    return now < places_.at(id).loaded_until ? under_load : at_primary;
  }
  return role_ == Role::home || peer.streams > 0 || now < peer.streamed_until ? at_standby : 0;
}

std::map<PlaceId, ParkingPolicy::Target> ParkingPolicy::targets(Instant now) const {
  std::map<PlaceId, Target> targets;
  const auto raise = [&](const PlaceId& id, std::size_t count) {
    if (count > 0) {
      const auto& known = places_.at(id);
      auto& target = targets[id];
      target = {known.place, std::max(target.count, count), now >= known.paused_until};
    }
  };
  for (const auto& [id, peer] : peers_) {
    for (const auto& [path, places] : peer.places) {
      for (const auto& place : places) {
        raise(place, count_for(peer, place, place == places.front(), now));
      }
    }
  }
  return targets;
}

std::optional<Instant> ParkingPolicy::next_change(Instant now) const {
  std::optional<Instant> next;
  const auto consider = [&](Instant at) {
    if (at > now && (!next || at < *next)) {
      next = at;
    }
  };
  for (const auto& [id, peer] : peers_) {
    consider(peer.used_until);
    consider(peer.streamed_until);
  }
  for (const auto& [id, place] : places_) {
    consider(place.loaded_until);
    consider(place.paused_until);
  }
  return next;
}

Millis ParkingPolicy::draw_life() {
  const auto spread = static_cast<std::uint64_t>((life_most - life_least).count());
  return life_least + Millis{static_cast<Millis::rep>(random_() % spread)};
}

}  // namespace hearth::link
