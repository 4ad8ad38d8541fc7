#include "messages/seal/node_list_rules.hpp"

#include <algorithm>
#include <utility>

namespace hearth::seal {

ListDates judge_dates(const NodeList& list, WallTime now) {
  if (list.is_delegated()) {
    return ListDates::current;
  }
  if (now > list.not_after) {
    return ListDates::expired;
  }
  // The signer's clock may be a little ahead.
  const bool is_too_far = now + list_life_max + std::chrono::days(1) < list.not_after;
  return is_too_far ? ListDates::signed_later : ListDates::current;
}

bool admits(const NodeList& list, const NodeId& id, Role role) {
  if (role != Role::directory && role != Role::super_peer) {
    return true;
  }
  const auto* entry = list.find(id);
  return entry != nullptr && entry->role == role;
}

bool is_rollback(std::uint64_t serial, std::uint64_t followed) {
  return serial < followed;
}

bool supersedes(const NodeList& offered, const NodeListVersion& known) {
  return offered.version() > known;
}

Millis next_download_pause(Millis pause) {
  return std::clamp(2 * pause, Millis{1000}, Millis{16'000});
}

std::optional<Bytes> renewal_if_due(BytesView signed_list, const NodeList& list,
                                    const Identity& directory, WallTime now) {
  if (!list.is_delegated() || list.not_after - now > list.lease * 2 / 3) {
    return std::nullopt;
  }
  auto renewed = list;
  renewed.not_after = now + list.lease;
  auto bytes = amend_node_list(signed_list, renewed, directory);
  return bytes ? std::optional(std::move(bytes.value())) : std::nullopt;
}

}  // namespace hearth::seal
