#pragma once

#include "actors/link/outbox.hpp"
#include "actors/link/root_census.hpp"
#include "messages/seal/node_list.hpp"

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace hearth::link {

/// NodeListGossip holds a link's signed node list and decides which sessions are sent it. Peers
/// announce their versions, and the one with the newer list sends it, once for each version. From
/// the same announcements it counts who has followed a change of the root keys, which sign lists.
///
/// Call `add` and `remove` as sessions come and go, and send what `take_frames` returns after every
/// other call and at `wake_at`. Pure.
class NodeListGossip {
 public:
  /// The bytes of node lists sent per `burst_period`, which paces a server with many sessions.
  static constexpr std::size_t burst_bytes = std::size_t{4} << 20U;
  static constexpr Millis burst_period{250};
  /// How often, at most, a super-peer reports how many of its homes trust the newest signing keys.
  static constexpr Millis report_period{1000};

  /// Precondition: `signed_list` has been verified, and `version` is its version.
  NodeListGossip(std::vector<SigningKey> roots, seal::SignedListBytes signed_list,
                 seal::NodeListVersion version);

  /// With `gets_reports`, the peer (a directory) is told how many of our homes have new root keys.
  void add(std::uint64_t session, Role role = Role::client, bool gets_reports = false);
  void remove(std::uint64_t session);

  /// Takes a `list_version` frame. Returns false if it breaks the protocol.
  [[nodiscard]] bool on_version(std::uint64_t session, BytesView body,
                                std::uint64_t correlation = 0);

  /// Makes `signed_list` the current list if it is newer. Expiry plays no part: the clock may be
  /// wrong, and the newer of two expired lists is still the better one.
  /// Errors: those of `seal::verify_node_list`, and `value_invalid` for a list that is not newer.
  [[nodiscard]] Result<seal::NodeList> adopt(BytesView signed_list);

  [[nodiscard]] std::vector<std::pair<std::uint64_t, OutFrame>> take_frames(Instant now);
  [[nodiscard]] Instant wake_at() const;

  /// Estimates, at a directory, how many homes have new root keys and how many nodes lack them.
  [[nodiscard]] RootCensus census() const;

  [[nodiscard]] Bytes download() const;
  [[nodiscard]] const Bytes& signed_list() const { return signed_list_; }

 private:
  /// Orders node lists: first by the number of root key changes, then by version.
  using Rank = std::pair<std::uint64_t, seal::NodeListVersion>;

  struct Peer {
    Role role = Role::none;
    bool has_announced = false;
    std::uint64_t generation = 0;  ///< How many root key changes the peer has announced.
    Rank sent = {};                ///< The version of the last node list sent to the peer.
    RootCensus reported = {};  ///< A super-peer's counts of homes with and without new root keys.
  };

  /// Adds `peer` to the counts of who has the newest root keys (`sign` 1), or removes it (-1).
  void tally(const Peer& peer, std::int64_t sign);
  [[nodiscard]] OutFrame version_frame(std::uint64_t session) const;

  std::vector<SigningKey> roots_;
  seal::SignedListBytes signed_list_;
  Rank rank_;
  std::map<std::uint64_t, Peer> peers_;  ///< By session.
  std::set<std::uint64_t> to_announce_;
  std::set<std::uint64_t> behind_;  ///< Sessions that are due to be sent our newer node list.
  Instant burst_end_{};
  std::size_t burst_sent_ = 0;
  RootCensus attached_;  ///< Our connected homes, by whether they trust the newest signing keys.
  RootCensus heard_;     ///< The super-peers' counts of homes, plus servers lacking new root keys.
  std::int64_t super_peers_ = 0;
  std::set<std::uint64_t> to_report_;  ///< Directory sessions that are sent our counts of homes.
  RootCensus reported_;
  Instant report_due_{};
};

}  // namespace hearth::link
