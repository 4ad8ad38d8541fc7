#include "actors/link/node_list_gossip.hpp"

#include "messages/base/little_endian.hpp"
#include "messages/link/list_download.hpp"

#include <string>

namespace hearth::link {
namespace {

constexpr std::size_t list_version_bytes = 24;

OutFrame version_frame(const seal::NodeListVersion& version) {
  Bytes body(list_version_bytes);
  put_le(body.data(), version.serial);
  put_le(body.data() + 8, version.revision);
  put_le(body.data() + 16, version.not_after.time_since_epoch().count());
  return {{.kind = FrameKind::list_version}, {}, std::move(body)};
}

}  // namespace

NodeListGossip::NodeListGossip(std::vector<SigningKey> roots, seal::SignedListBytes signed_list,
                               seal::NodeListVersion version)
    : roots_(std::move(roots)), signed_list_(std::move(signed_list)), version_(version) {}

void NodeListGossip::add(std::uint64_t session) {
  sent_.try_emplace(session);
  to_announce_.insert(session);
}

void NodeListGossip::remove(std::uint64_t session) {
  sent_.erase(session);
  to_announce_.erase(session);
  behind_.erase(session);
}

bool NodeListGossip::on_version(std::uint64_t session, BytesView body) {
  const auto sent = sent_.find(session);
  if (sent == sent_.end() || body.size() != list_version_bytes) {
    return false;
  }
  const seal::NodeListVersion theirs{get_le<std::uint64_t>(body.data()),
                                     get_le<std::uint64_t>(body.data() + 8),
                                     WallTime(Millis(get_le<std::int64_t>(body.data() + 16)))};
  if (theirs < version_ && sent->second < version_) {
    behind_.insert(session);
  } else {
    behind_.erase(session);
  }
  if (theirs > version_) {
    to_announce_.insert(session);  // Our older version asks for their list.
  }
  return true;
}

Result<seal::NodeList> NodeListGossip::adopt(BytesView signed_list) {
  auto list = seal::verify_node_list(signed_list, roots_, WallTime{});
  if (!list) {
    return list;
  }
  if (list.value().version() <= version_) {
    return Error{ErrorCode::value_invalid, "node list " + std::to_string(list.value().serial) +
                                               " is not newer than " +
                                               std::to_string(version_.serial)};
  }
  signed_list_ = Bytes(signed_list.begin(), signed_list.end());
  version_ = list.value().version();
  for (const auto& entry : sent_) {
    to_announce_.insert(entry.first);
  }
  return list;
}

std::vector<std::pair<std::uint64_t, OutFrame>> NodeListGossip::take_frames(Instant now) {
  std::vector<std::pair<std::uint64_t, OutFrame>> frames;
  for (const auto session : std::exchange(to_announce_, {})) {
    frames.emplace_back(session, version_frame(version_));
  }
  if (now >= burst_end_) {
    burst_end_ = now + burst_period;
    burst_sent_ = 0;
  }
  while (!behind_.empty() && burst_sent_ < burst_bytes) {
    const auto session = behind_.extract(behind_.begin()).value();
    sent_[session] = version_;
    burst_sent_ += signed_list_.size();
    frames.emplace_back(
        session,
        OutFrame{{.kind = FrameKind::node_list, .traffic = TrafficClass::bulk}, {}, signed_list()});
  }
  return frames;
}

Bytes NodeListGossip::download() const {
  return encode_list_download({roots_, signed_list()});
}

}  // namespace hearth::link
