#pragma once

#include "actors/directory/service_view.hpp"
#include "actors/runtime/step.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace hearth::directory {

/// ServiceAgreement keeps a directory's copy of the service-wide settings (`ServiceRecord`), so
/// that no single server's flags change the domain, store, CAs or default quota. A setting changes
/// only if a majority of the listed directories want another value. The domain follows the largest
/// group of edges (public proxies), which must have two members unless the service has only one
/// edge or no domain yet. A directory that is cut off from the majority decides nothing.
/// docs/dev/formats/service.md has the rules.
///
/// Report every session and `CompareService` of another directory. Call `review` after each, after
/// an edge's introduction, and every second. Its only side effect is to update `ServiceView`.
class ServiceAgreement {
 public:
  /// The usual delay before the service takes a new DNS name, as its proxies connect one by one.
  static constexpr Millis settle_time{2000};
  /// The delay before a new domain is adopted while more directories or edges may yet connect.
  static constexpr Millis settle_time_in_doubt{15'000};
  /// An edge that is the only one for this long, with all directories up, is recorded as the
  /// service's `sole_edge`. It may then change the domain without a second edge.
  static constexpr Millis alone_time{600'000};
  /// `CompareService` is resent at this period, because one-way messages can get lost.
  static constexpr Millis repeat_period{10'000};

  /// This directory's index among the responsive directories, by which they divide work among them.
  struct Place {
    std::size_t number = 0;  ///< From 0, with the directories sorted by node id.
    std::size_t of = 1;
  };

  /// If `view` is null, this directory has no settings of its own, and starts with none agreed.
  ServiceAgreement(const NodeId& self, std::shared_ptr<ServiceView> view);

  void directory_up(const PeerInfo& peer);
  void directory_down(const NodeId& node, std::uint64_t session);
  void set_silent(const NodeId& node, bool is_silent);
  /// Records another directory's vote on the settings, and adopts its agreed settings if they are
  /// newer. Errors: `not_allowed`, `message_malformed`.
  [[nodiscard]] Result<void> take(const Delivered& message);

  /// Updates the agreed settings by the directories' votes, and the domain by what the connected
  /// `edges` (the servers that browsers call) serve. Queues messages to other directories in
  /// `tells`. Returns whether the domain or CA policy has changed.
  [[nodiscard]] bool review(std::vector<seal::EdgePermit> edges, const seal::NodeList& nodes,
                            Instant now, std::vector<Tell>& tells);

  [[nodiscard]] const edge::EdgeService& edges() const { return record_.edges; }
  [[nodiscard]] const ServiceView& view() const { return *view_; }
  [[nodiscard]] Place place() const;
  /// Whether this directory reaches a majority. If not, other directories may have a newer record.
  [[nodiscard]] bool hears_majority() const { return 2 * linked() > listed_; }

 private:
  struct Peer {
    std::uint64_t session = 0;
    bool is_silent = false;
    bool is_told = false;  ///< Whether the peer was sent our settings in this session.
    std::optional<CompareService> said = {};
  };
  /// A pending change of the service's domain, or of which edge is recorded as its only one. It is
  /// adopted once its domain has been proposed without interruption for `wait`.
  struct Proposal {
    edge::EdgeService edges;
    NodeId sole_edge;
    Millis wait{0};
  };

  [[nodiscard]] std::size_t linked() const;
  [[nodiscard]] std::map<NodeId, CompareService> voices() const;
  [[nodiscard]] std::optional<Proposal> propose(
      const std::map<NodeId, CompareService>& heard) const;
  void decide(Instant now);
  void tell(Instant now, std::vector<Tell>& tells);

  NodeId self_;
  std::shared_ptr<ServiceView> view_;
  ServiceRecord record_;
  /// What we send the other directories: our own settings as a vote, and the agreed record, which
  /// they adopt if it is newer.
  CompareService own_;
  std::map<NodeId, Peer> peers_;
  std::vector<seal::EdgePermit> edges_;
  std::size_t listed_ = 1;  ///< Directories in the node list.
  seal::NodeListVersion list_version_;
  std::optional<Proposal> proposal_;
  Instant proposed_at_{};
  Instant repeat_at_{};
  /// The domain and CA policy that homes are given, as of the last `review`.
  std::pair<edge::EdgeService, edge::CertificatePolicy> for_homes_;
  bool has_news_ = true;  ///< Whether the next `review` must publish a changed state to `view_`.
};

}  // namespace hearth::directory
