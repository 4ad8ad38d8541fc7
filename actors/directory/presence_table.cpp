#include "actors/directory/presence_table.hpp"

#include "messages/base/invariant.hpp"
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
    begin_round(known);
  }
  for (const auto& home : report.departures) {
    depart(entry, home);
    departed_.insert_or_assign(home, now + expected_back);
  }
  for (std::size_t i = 0; i < report.arrivals.size(); ++i) {
    arrive(entry, report.arrivals[i], i < report.takes_name.size() && report.takes_name[i],
           i < report.releases.size() ? report.releases[i] : 0);
  }
  HEARTH_INVARIANT(known.in_round <= known.digest.count);
  if (known.telling && report.arrivals.size() < part_size_) {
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

void PresenceTable::arrive(KnownSuperPeer& known, const NodeId& home, bool takes_name,
                           std::uint32_t release) {
  auto& [id, super_peer] = known;
  const auto [row, is_new] = attached_.find_or_add(home, &id);
  if (!is_new) {
    super_peer.digest.remove(home, row->takes_name);
  }
  super_peer.in_round += is_new || row->round != super_peer.round ? 1U : 0U;
  row->round = super_peer.round;
  row->takes_name = takes_name;
  row->release = release & 0xFF'FFFFU;
  super_peer.digest.add(home, takes_name);
}

void PresenceTable::depart(KnownSuperPeer& known, const NodeId& home) {
  auto& [id, super_peer] = known;
  const auto rows = attached_.of(home);
  if (const auto row = std::ranges::find(rows, &id, &Attachment::super_peer); row != rows.end()) {
    super_peer.digest.remove(home, row->takes_name);
    super_peer.in_round -= row->round == super_peer.round ? 1U : 0U;
    attached_.erase(*row);
  }
}

void PresenceTable::depart_all(KnownSuperPeer& known) {
  begin_round(known.second);
  end_round(known);
}

void PresenceTable::begin_round(SuperPeer& super_peer) {
  ++super_peer.round;
  super_peer.telling = true;
  super_peer.in_round = 0;
}

/// Those that no part has named are gone. Finding them means reading the homes of all super-peers.
void PresenceTable::end_round(KnownSuperPeer& known) {
  auto& super_peer = known.second;
  super_peer.telling = false;
  if (super_peer.in_round == super_peer.digest.count) {
    return;
  }
  attached_.erase_if([&](const Attachment& row) {
    const bool is_gone = row.super_peer == &known.first && row.round != super_peer.round;
    if (is_gone) {
      super_peer.digest.remove(row.home, row.takes_name);
    }
    return is_gone;
  });
  HEARTH_INVARIANT(super_peer.in_round == super_peer.digest.count);
}

bool PresenceTable::do_digests_match_rows() const {
  std::map<const NodeId*, PresenceDigest> digests;
  attached_.each_from({}, [&digests](const Attachment& row) {
    digests[row.super_peer].add(row.home, row.takes_name);
    return true;
  });
  const auto matches = [&digests](const auto& known) {
    return digests[&known.first] == known.second.digest;
  };
  return std::ranges::all_of(super_peers_, matches) && digests.size() == super_peers_.size();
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
  HEARTH_SLOW_INVARIANT(do_digests_match_rows());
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
  const auto rows = attached_.of(home);
  for (auto row = rows.rbegin();
       row != rows.rend() && found.size() < limits::super_peers_per_home_max; ++row) {
    found.push_back(*row->super_peer);
  }
  return found;
}

bool PresenceTable::takes_name(const NodeId& home) const {
  return std::ranges::any_of(attached_.of(home), [](const auto& row) { return row.takes_name; });
}

std::uint32_t PresenceTable::release_of(const NodeId& home) const {
  std::uint32_t release = 0;
  for (const auto& row : attached_.of(home)) {
    release = row.release == 0 ? release : row.release;
  }
  return release;
}

std::vector<NodeId> PresenceTable::homes_after(const NodeId& after, std::size_t count) const {
  std::vector<NodeId> homes;
  attached_.each_from(after, [&](const Attachment& row) {
    if (homes.size() < count && row.home != (homes.empty() ? after : homes.back())) {
      homes.push_back(row.home);
    }
    return homes.size() < count;
  });
  return homes;
}

std::optional<NodeId> PresenceTable::home_with(const edge::HomeLabel& label) const {
  NodeId lowest;
  std::copy(label.bytes.begin(), label.bytes.end(), lowest.bytes.begin());
  std::optional<NodeId> attached;
  attached_.each_from(lowest, [&attached](const Attachment& row) {
    attached = row.home;
    return false;
  });
  if (attached && edge::label_of(*attached) == label) {
    return attached;
  }
  const auto departed = departed_.lower_bound(lowest);
  if (departed != departed_.end() && edge::label_of(departed->first) == label) {
    return departed->first;
  }
  return std::nullopt;
}

}  // namespace hearth::directory
