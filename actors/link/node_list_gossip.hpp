#pragma once

#include "actors/link/outbox.hpp"
#include "messages/seal/node_list.hpp"

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace hearth::link {

/// NodeListGossip holds a link's signed node list and decides which sessions are sent it. Peers
/// announce their versions, and the one with the newer list sends it, once for each version.
///
/// Call `add` and `remove` as sessions come and go, and send what `take_frames` returns after every
/// other call and at `wake_at`. Pure.
class NodeListGossip {
 public:
  /// A server with thousands of sessions sends a new list in bursts of this size and period.
  static constexpr std::size_t burst_bytes = std::size_t{4} << 20U;
  static constexpr Millis burst_period{250};

  /// `signed_list` has been verified, and has `version`.
  NodeListGossip(std::vector<SigningKey> roots, seal::SignedListBytes signed_list,
                 seal::NodeListVersion version);

  void add(std::uint64_t session);
  void remove(std::uint64_t session);

  /// Takes the body of a `list_version` frame. Returns false if it breaks the protocol.
  [[nodiscard]] bool on_version(std::uint64_t session, BytesView body);

  /// Makes `signed_list` the current list if it is newer. Expiry plays no part: the clock may be
  /// wrong, and the newer of two expired lists is still the better one.
  /// Errors: those of `seal::verify_node_list`, and `value_invalid` for a list that is not newer.
  [[nodiscard]] Result<seal::NodeList> adopt(BytesView signed_list);

  [[nodiscard]] std::vector<std::pair<std::uint64_t, OutFrame>> take_frames(Instant now);
  [[nodiscard]] Instant wake_at() const { return behind_.empty() ? Instant::max() : burst_end_; }

  /// The answer to a `list_request`.
  [[nodiscard]] Bytes download() const;
  [[nodiscard]] const Bytes& signed_list() const { return signed_list_; }

 private:
  std::vector<SigningKey> roots_;
  seal::SignedListBytes signed_list_;
  seal::NodeListVersion version_;
  std::map<std::uint64_t, seal::NodeListVersion> sent_;  ///< The last list sent, by session.
  std::set<std::uint64_t> to_announce_;
  std::set<std::uint64_t> behind_;  ///< Sessions that wait for the list.
  Instant burst_end_{};
  std::size_t burst_sent_ = 0;
};

}  // namespace hearth::link
