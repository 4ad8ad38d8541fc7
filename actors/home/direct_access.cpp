#include "actors/home/direct_access.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace hearth::home {

void DirectAccess::set(const SetDirectAddresses& input, Commands& out) {
  addresses_ = input;
  auto& listed = addresses_.shown.addresses;
  listed.resize(std::min(listed.size(), direct_addresses_max));
  tell_door(out);
}

void DirectAccess::take_sessions(bool takes, bool announces, Commands& out) {
  if (takes != takes_sessions_ || announces != announces_) {
    takes_sessions_ = takes;
    announces_ = announces;
    tell_door(out);
  }
}

AddressesShown DirectAccess::show(const ClientSessions& sessions, std::uint64_t session,
                                  Commands& out) {
  if (addresses_.shown.addresses.empty() || keys_.contains(session)) {
    return addresses_.shown;
  }
  for (const auto& peer : sessions.all()) {
    if (peer.session == session) {
      keys_.emplace(session, DoorKey{seal::data_key(peer.exported), peer.node});
      tell_door(out);
    }
  }
  return addresses_.shown;
}

void DirectAccess::review(const ClientSessions& sessions, bool is_attached, Instant now,
                          Commands& out) {
  if (keys_.empty() && absent_since_.empty()) {
    return;
  }
  const auto peers = sessions.all();
  const auto has_ended = [&peers](const auto& entry) {
    return std::none_of(peers.begin(), peers.end(),
                        [&entry](const PeerInfo& peer) { return peer.session == entry.first; });
  };
  if (std::erase_if(keys_, has_ended) > 0) {
    tell_door(out);
  }
  for (auto at = absent_since_.begin(); at != absent_since_.end();) {
    auto& [client, since] = *at;
    if (!is_attached || sessions.has(client)) {
      since.reset();
    } else if (!since) {
      since = now;
    } else if (now - *since >= session_lease) {
      out.emplace_back(EndStreams{client});
      at = absent_since_.erase(at);
      continue;
    }
    ++at;
  }
}

bool DirectAccess::is_waiting() const {
  return std::any_of(absent_since_.begin(), absent_since_.end(),
                     [](const auto& entry) { return entry.second.has_value(); });
}

void DirectAccess::tell_door(Commands& out) const {
  SetDoor door{addresses_.subnets, addresses_.allows_internet, {}, takes_sessions_};
  for (const auto& [kind, endpoint] : addresses_.shown.addresses) {
    if (announces_ && kind == PathKind::lan && endpoint.host.find(':') == std::string::npos) {
      door.beacons.push_back(make_beacon(home_, endpoint));
    }
  }
  if (!addresses_.shown.addresses.empty()) {
    for (const auto& [session, key] : keys_) {
      door.keys.push_back(key);
    }
  }
  out.emplace_back(std::move(door));
}

}  // namespace hearth::home
