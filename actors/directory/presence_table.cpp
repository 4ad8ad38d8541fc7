#include "actors/directory/presence_table.hpp"

#include "messages/directory/directory_messages.hpp"

#include <algorithm>

namespace hearth::directory {

void PresenceTable::await_reports(const seal::NodeList& nodes, Instant now) {
  for (const auto& node : nodes.nodes) {
    if (node.role == Role::super_peer) {
      awaited_.insert(node.id());
    }
  }
  awaited_until_ = now + first_report_patience;
}

PresenceTable::Outcome PresenceTable::report(const NodeId& super_peer, const ReportPresence& report,
                                             Instant now) {
  auto& entry = *super_peers_.try_emplace(super_peer).first;
  auto& known = entry.second;
  // A super-peer whose log was lost or restored counts its epochs again from a lower number.
  const bool is_outlived = report.epoch < known.epoch && now < known.lease_end;
  if (is_outlived) {
    return Outcome::stale;
  }
  if (report.epoch != known.epoch) {
    depart_all(entry);
    known = SuperPeer{};
    known.epoch = report.epoch;
  }
  known.lease_end = now + lease;
  if (report.complete) {
    ++known.round;
    known.telling = true;
  }
  for (const auto& home : report.departures) {
    depart(entry, home);
    departed_.insert_or_assign(home, now + expected_back);
  }
  for (std::size_t i = 0; i < report.arrivals.size(); ++i) {
    arrive(entry, report.arrivals[i], i < report.takes_name.size() && report.takes_name[i]);
  }
  if (known.telling && report.arrivals.size() < limits::presence_homes_max) {
    end_round(entry);
  }
  if (report.all && *report.all != known.digest) {
    return Outcome::differs;
  }
  if (!known.telling) {
    awaited_.erase(super_peer);
  }
  return Outcome::taken;
}

void PresenceTable::arrive(KnownSuperPeer& known, const NodeId& home, bool takes_name) {
  auto& [id, super_peer] = known;
  const auto [entry, is_new] = super_peer.round_by_home.try_emplace(home);
  if (is_new) {
    places_[home].push_back(&id);
  } else {
    super_peer.digest.remove(home, entry->second.takes_name);
  }
  entry->second = {super_peer.round, takes_name};
  super_peer.digest.add(home, takes_name);
}

void PresenceTable::depart(KnownSuperPeer& known, const NodeId& home) {
  auto& [id, super_peer] = known;
  if (const auto entry = super_peer.round_by_home.extract(home)) {
    super_peer.digest.remove(home, entry.mapped().takes_name);
    forget_place(id, home);
  }
}

void PresenceTable::depart_all(KnownSuperPeer& known) {
  auto& [id, super_peer] = known;
  for (const auto& [home, round] : super_peer.round_by_home) {
    forget_place(id, home);
  }
  super_peer.round_by_home.clear();
  super_peer.digest = {};
}

/// Those that no part has named are gone.
void PresenceTable::end_round(KnownSuperPeer& known) {
  auto& [id, super_peer] = known;
  super_peer.telling = false;
  for (auto at = super_peer.round_by_home.begin(); at != super_peer.round_by_home.end();) {
    const auto& [home, told] = *at;
    if (told.round == super_peer.round) {
      ++at;
      continue;
    }
    super_peer.digest.remove(home, told.takes_name);
    forget_place(id, home);
    at = super_peer.round_by_home.erase(at);
  }
}

void PresenceTable::forget_place(const NodeId& super_peer, const NodeId& home) {
  const auto found = places_.find(home);
  std::erase(found->second, &super_peer);
  if (found->second.empty()) {
    places_.erase(found);
  }
}

void PresenceTable::keep_listed(const seal::NodeList& nodes) {
  for (auto at = super_peers_.begin(); at != super_peers_.end();) {
    if (nodes.find(at->first) != nullptr) {
      ++at;
      continue;
    }
    depart_all(*at);
    at = super_peers_.erase(at);
  }
}

void PresenceTable::expire(Instant now) {
  // One that has begun to report is awaited until it has finished, or its lease is over.
  std::erase_if(awaited_, [this, now](const NodeId& id) {
    const auto known = super_peers_.find(id);
    return now >= (known == super_peers_.end() ? awaited_until_ : known->second.lease_end);
  });
  std::erase_if(departed_, [now](const auto& each) { return each.second <= now; });
  for (auto& known : super_peers_) {
    if (known.second.lease_end <= now) {
      depart_all(known);
    }
  }
}

std::vector<NodeId> PresenceTable::super_peers_of(const NodeId& home) const {
  std::vector<NodeId> found;
  if (const auto known = places_.find(home); known != places_.end()) {
    const auto& places = known->second;
    for (auto at = places.rbegin();
         at != places.rend() && found.size() < limits::super_peers_per_home_max; ++at) {
      found.push_back(**at);
    }
  }
  return found;
}

bool PresenceTable::takes_name(const NodeId& home) const {
  return std::ranges::any_of(super_peers_of(home), [&](const NodeId& super_peer) {
    return super_peers_.at(super_peer).round_by_home.at(home).takes_name;
  });
}

std::vector<NodeId> PresenceTable::homes_after(const NodeId& after, std::size_t count) const {
  std::vector<NodeId> homes;
  for (auto at = places_.upper_bound(after); at != places_.end() && homes.size() < count; ++at) {
    homes.push_back(at->first);
  }
  return homes;
}

std::optional<NodeId> PresenceTable::home_with(const edge::HomeLabel& label) const {
  NodeId lowest;
  std::copy(label.bytes.begin(), label.bytes.end(), lowest.bytes.begin());
  const auto find_in = [&](const auto& homes) {
    const auto found = homes.lower_bound(lowest);
    const bool matches = found != homes.end() && edge::label_of(found->first) == label;
    return matches ? std::optional(found->first) : std::nullopt;
  };
  const auto attached = find_in(places_);
  return attached ? attached : find_in(departed_);
}

}  // namespace hearth::directory
