#include "actors/link/node_list_gossip.hpp"

#include "actors/link/link_self.hpp"
#include "messages/base/little_endian.hpp"
#include "messages/link/list_download.hpp"
#include "messages/seal/root_changes.hpp"

#include <algorithm>
#include <string>

namespace hearth::link {
namespace {

constexpr std::size_t list_version_bytes = 24;
/// Three counts, of which the last is unused and 0.
constexpr std::size_t census_bytes = 12;
/// A home normally connects to this many super-peers, each of which counts it.
constexpr std::int64_t counts_per_home = 2;

}  // namespace

NodeListGossip::NodeListGossip(std::vector<SigningKey> roots, seal::SignedListBytes signed_list,
                               seal::NodeListVersion version)
    : roots_(std::move(roots)),
      signed_list_(std::move(signed_list)),
      rank_(seal::generation_of(signed_list_.get()), version) {}

void NodeListGossip::add(std::uint64_t session, Role role, bool gets_reports) {
  peers_.try_emplace(session, Peer{role});
  to_announce_.insert(session);
  if (gets_reports) {
    to_report_.insert(session);
  }
}

void NodeListGossip::remove(std::uint64_t session) {
  if (const auto gone = peers_.extract(session)) {
    tally(gone.mapped(), -1);
  }
  to_announce_.erase(session);
  to_report_.erase(session);
  behind_.erase(session);
}

bool NodeListGossip::on_version(std::uint64_t session, BytesView body, std::uint64_t correlation) {
  const auto found = peers_.find(session);
  if (found == peers_.end()) {
    return false;
  }
  auto& peer = found->second;
  const bool has_census =
      peer.role == Role::super_peer && body.size() == list_version_bytes + census_bytes;
  if (!has_census && body.size() != list_version_bytes) {
    return false;
  }
  tally(peer, -1);
  peer.has_announced = true;
  peer.generation = std::max<std::uint64_t>(correlation, 1) - 1;
  const auto count_at = [&](std::size_t at) -> std::int64_t {
    return has_census ? get_le<std::uint32_t>(body.data() + list_version_bytes + at) : 0;
  };
  peer.reported = {count_at(0), count_at(4)};
  tally(peer, 1);
  const Rank theirs{peer.generation,
                    {get_le<std::uint64_t>(body.data()), get_le<std::uint64_t>(body.data() + 8),
                     WallTime(Millis(get_le<std::int64_t>(body.data() + 16)))}};
  if (theirs < rank_ && peer.sent < rank_) {
    behind_.insert(session);
  } else {
    behind_.erase(session);
  }
  if (theirs > rank_) {
    to_announce_.insert(session);  // Announcing our older version makes the peer send its list.
  }
  return true;
}

void NodeListGossip::tally(const Peer& peer, std::int64_t sign) {
  const bool follows = peer.generation >= rank_.first;
  if (peer.has_announced && peer.role == Role::home) {
    attached_.following += follows && rank_.first > 0 ? sign : 0;
    attached_.behind += follows ? 0 : sign;
  } else if (peer.has_announced && is_listed(peer.role)) {
    heard_.following += sign * peer.reported.following;
    heard_.behind += sign * peer.reported.behind;
    heard_.servers += follows ? 0 : sign;
    super_peers_ += peer.role == Role::super_peer ? sign : 0;
  }
}

RootCensus NodeListGossip::census() const {
  const auto each = std::clamp<std::int64_t>(super_peers_, 1, counts_per_home);
  const auto homes = [each](std::int64_t counted) { return (counted + each - 1) / each; };
  return {homes(heard_.following), homes(heard_.behind), heard_.servers};
}

Result<seal::NodeList> NodeListGossip::adopt(BytesView signed_list) {
  auto bytes = seal::with_root_changes(signed_list, signed_list_.get());
  auto list = seal::verify_node_list(bytes, roots_, WallTime{});
  HEARTH_TRY(list);
  if (!seal::outranks(bytes, list.value().version(), signed_list_.get(), rank_.second)) {
    return Error{ErrorCode::value_invalid, "node list " + std::to_string(list.value().serial) +
                                               " is not newer than " +
                                               std::to_string(rank_.second.serial)};
  }
  rank_ = {seal::generation_of(bytes), list.value().version()};
  signed_list_ = std::move(bytes);
  attached_ = heard_ = {};
  super_peers_ = 0;
  for (const auto& [session, peer] : peers_) {
    to_announce_.insert(session);
    tally(peer, 1);
  }
  return list;
}

OutFrame NodeListGossip::version_frame(std::uint64_t session) const {
  const bool has_census = reported_ != RootCensus{} && to_report_.contains(session);
  const auto& [generation, version] = rank_;
  Bytes body(list_version_bytes + (has_census ? census_bytes : 0));
  put_le(body.data(), version.serial);
  put_le(body.data() + 8, version.revision);
  put_le(body.data() + 16, version.not_after.time_since_epoch().count());
  if (has_census) {
    put_le(body.data() + list_version_bytes, static_cast<std::uint32_t>(reported_.following));
    put_le(body.data() + list_version_bytes + 4, static_cast<std::uint32_t>(reported_.behind));
  }
  return {{.kind = FrameKind::list_version, .correlation = generation + 1}, {}, std::move(body)};
}

std::vector<std::pair<std::uint64_t, OutFrame>> NodeListGossip::take_frames(Instant now) {
  if (attached_ != reported_ && now >= report_due_) {
    reported_ = attached_;
    report_due_ = now + report_period;
    to_announce_.insert(to_report_.begin(), to_report_.end());
  }
  std::vector<std::pair<std::uint64_t, OutFrame>> frames;
  for (const auto session : std::exchange(to_announce_, {})) {
    frames.emplace_back(session, version_frame(session));
  }
  if (now >= burst_end_) {
    burst_end_ = now + burst_period;
    burst_sent_ = 0;
  }
  while (!behind_.empty() && burst_sent_ < burst_bytes) {
    const auto session = behind_.extract(behind_.begin()).value();
    auto& peer = peers_.at(session);
    peer.sent = rank_;
    // The chain of root key changes is sent only to peers that lack a change.
    const auto list = peer.generation < rank_.first ? BytesView(signed_list())
                                                    : seal::split_root_changes(signed_list()).list;
    burst_sent_ += list.size();
    frames.emplace_back(session,
                        OutFrame{{.kind = FrameKind::node_list, .traffic = TrafficClass::bulk},
                                 {},
                                 Bytes(list.begin(), list.end())});
  }
  return frames;
}

Instant NodeListGossip::wake_at() const {
  return std::min(behind_.empty() ? Instant::max() : burst_end_,
                  to_report_.empty() || attached_ == reported_ ? Instant::max() : report_due_);
}

Bytes NodeListGossip::download() const {
  return encode_list_download({seal::root_history(signed_list(), roots_).back(), signed_list()});
}

}  // namespace hearth::link
