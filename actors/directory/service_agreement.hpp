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

/// ServiceAgreement keeps a directory's copy of the `ServiceRecord`, so that no single server's
/// flags change the domain, store, CAs or default quota. A setting stays as it is until a majority
/// of the listed directories want another. The domain stays until two edges want another, and are
/// more than those of any other domain; only a service's sole edge changes it alone. Nothing
/// changes at a directory that is cut off from the majority. docs/dev/formats/service.md has the
/// rules.
///
/// Report every session and `CompareService` of another directory. Call `review` after each, after
/// an edge's introduction, and every second. Its only side effect is to update `ServiceView`.
class ServiceAgreement {
 public:
  /// The usual delay before a new domain is adopted, because edges connect one after the other.
  static constexpr Millis settle_time{2000};
  /// Replaces `settle_time` while servers or edges are missing that may be about to connect.
  static constexpr Millis settle_time_in_doubt{15'000};
  /// An edge that is alone for this long, while every directory runs, is recorded as `sole_edge`.
  static constexpr Millis alone_time{600'000};
  /// `CompareService` is resent at this period, because one-way messages can get lost.
  static constexpr Millis repeat_period{10'000};

  /// A directory's index among the directories that take part in the agreement and are not silent.
  struct Place {
    std::size_t number = 0;  ///< From 0, in the order of their ids.
    std::size_t of = 1;
  };

  /// If `view` is null, this directory has no settings of its own, and starts without a record.
  ServiceAgreement(const NodeId& self, std::shared_ptr<ServiceView> view);

  void directory_up(const PeerInfo& peer);
  void directory_down(const NodeId& node, std::uint64_t session);
  void set_silent(const NodeId& node, bool is_silent);
  /// Errors: `not_allowed`, `message_malformed`.
  [[nodiscard]] Result<void> take(const Delivered& message);

  /// Changes the record as the rules allow, and sends it to the other directories. `edges` are the
  /// connected edges. Returns whether the settings given to homes have changed since the last call.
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
    bool can_compare = false;
    bool is_silent = false;
    bool is_told = false;  ///< Whether `own_` has been sent in this session.
    std::optional<CompareService> said = {};
  };
  /// A change of the domain or of the sole edge. It takes effect once it has stood for `wait`.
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
  CompareService own_;  ///< As of the last review.
  std::map<NodeId, Peer> peers_;
  std::vector<seal::EdgePermit> edges_;
  std::size_t listed_ = 1;  ///< Directories in the node list.
  std::optional<Proposal> proposal_;
  Instant proposed_at_{};
  Instant repeat_at_{};
  std::pair<edge::EdgeService, edge::CertificatePolicy> for_homes_;  ///< As of the last review.
  bool has_news_ = true;  ///< Whether `view_` needs an update.
};

}  // namespace hearth::directory
