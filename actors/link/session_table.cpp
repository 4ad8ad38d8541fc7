#include "actors/link/session_table.hpp"

#include "messages/base/invariant.hpp"

#include <algorithm>
#include <utility>

namespace hearth::link {

namespace {

void uncount_source(std::map<std::string, std::size_t>& counts, const std::string& key) {
  const auto found = counts.find(key);
  if (found != counts.end() && --found->second == 0) {
    counts.erase(found);
  }
}

std::size_t count_of_source(const std::map<std::string, std::size_t>& counts,
                            const std::string& key) {
  const auto found = counts.find(key);
  return found == counts.end() ? 0 : found->second;
}

}  // namespace

LinkSession& SessionTable::add(ChannelMachine channel, Instant now) {
  const auto number = take_number();
  auto& session = sessions_.emplace(number, LinkSession(number, std::move(channel), limits_, now))
                      .first->second;
  by_number_.emplace(number, &session);
  return session;
}

void SessionTable::mark_stranger(LinkSession& session, const std::string& source) {
  session.source = source;
  strangers_.insert(session.number);
  ++strangers_by_source_[source];
}

void SessionTable::mark_expected(LinkSession& session, const std::optional<NodeId>& peer) {
  session.expected = peer;
  expected_.insert(session.number);
}

void SessionTable::prove(LinkSession& session, PeerInfo peer) {
  expected_.erase(session.number);
  if (strangers_.erase(session.number) != 0) {
    uncount_source(strangers_by_source_, session.source);
    ++proven_by_source_[session.source];
  }
  by_peer_[peer.node] = session.number;
  session.peer = std::move(peer);
}

std::optional<LinkSession> SessionTable::remove(std::uint64_t number) {
  auto entry = sessions_.extract(number);
  if (entry.empty()) {
    return std::nullopt;
  }
  auto& session = entry.mapped();
  by_number_.erase(number);
  expected_.erase(number);
  if (strangers_.erase(number) != 0) {
    uncount_source(strangers_by_source_, session.source);
  } else if (!session.source.empty()) {
    uncount_source(proven_by_source_, session.source);
  }
  HEARTH_INVARIANT(by_number_.size() == sessions_.size() &&
                   strangers_.size() + expected_.size() <= sessions_.size());
  HEARTH_INVARIANT(strangers_by_source_.size() <= strangers_.size());
  return std::move(session);
}

bool SessionTable::release_peer(const LinkSession& removed) {
  const auto current = by_peer_.find(removed.peer->node);
  if (current == by_peer_.end() || current->second != removed.number) {
    return false;
  }
  by_peer_.erase(current);
  return true;
}

LinkSession* SessionTable::find(std::uint64_t number) {
  const auto found = by_number_.find(number);
  return found == by_number_.end() ? nullptr : found->second;
}

LinkSession* SessionTable::of_peer(const NodeId& peer) {
  const auto found = by_peer_.find(peer);
  return found == by_peer_.end() ? nullptr : find(found->second);
}

bool SessionTable::expects(const NodeId& peer) const {
  return std::any_of(expected_.begin(), expected_.end(),
                     [&](std::uint64_t number) { return at(number).expected == peer; });
}

/// An honest handshake takes a few round trips, so the oldest unauthenticated session is the least
/// likely to be honest. Evicting it lets newcomers in even under attack.
std::optional<std::uint64_t> SessionTable::stranger_to_evict(const std::string& source) const {
  const bool crowd = strangers_.size() >= limits_.strangers;
  if (!crowd && count_of_source(strangers_by_source_, source) < limits_.strangers_per_source) {
    return std::nullopt;
  }
  const auto oldest = std::find_if(strangers_.begin(), strangers_.end(), [&](std::uint64_t number) {
    return crowd || at(number).source == source;
  });
  return oldest == strangers_.end() ? std::nullopt : std::optional(*oldest);
}

/// A peer that already has a session is exempt from the limits, since the new one replaces it.
bool SessionTable::is_crowded(const LinkSession& fresh, const NodeId& peer) const {
  if (fresh.dialled || fresh.via || by_peer_.contains(peer)) {
    return false;
  }
  return sessions_.size() - strangers_.size() - expected_.size() >= limits_.sessions ||
         count_of_source(proven_by_source_, fresh.source) >= limits_.sessions_per_source;
}

}  // namespace hearth::link
