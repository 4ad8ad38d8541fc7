#pragma once

#include "actors/runtime/step.hpp"
#include "messages/edge/edge_messages.hpp"
#include "messages/envelope/header.hpp"
#include "messages/seal/edge_permit.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace hearth {

/// EdgeSessions tracks which clients of a server have proved to be edges (proxies for browsers).
/// It also compares their health reports, because edges have no sessions with each other.
class EdgeSessions {
 public:
  /// An edge proxy's fault must last this long to be reported as lasting, or as worse than
  /// another's, because proxies notice the start and end of a common fault at different times.
  static constexpr Millis lasting_after{8000};
  static constexpr Millis report_life{7000};

  /// Verifies and stores an edge proxy's signed authorisation, along with its health report.
  /// Errors: `message_malformed`, `certificate_invalid`.
  [[nodiscard]] Result<void> introduce(const Delivered& message, const seal::NodeList& nodes,
                                       Instant now);
  /// Answers a query or an accepted introduction with the list of unhealthy edge proxies. An
  /// introduction without a health report is just acknowledged.
  [[nodiscard]] Envelope answer(const NodeId& asker, const Header& request, Instant now) const;
  void forget(const NodeId& node, std::uint64_t session);
  /// Forgets and disconnects each edge proxy that was authorised by a server not in `nodes`.
  void keep_permitted(const seal::NodeList& nodes, std::vector<LinkOrder>& orders);

  [[nodiscard]] bool has(const NodeId& node, std::uint64_t session) const;
  [[nodiscard]] bool empty() const { return edges_.empty(); }
  [[nodiscard]] std::vector<seal::EdgePermit> permits() const;
  [[nodiscard]] edge::TroublesListed troubles(Instant now) const;

 private:
  struct Edge {
    std::uint64_t session = 0;
    seal::EdgePermit permit;
    edge::IntroduceEdge report;
    Instant reported_at;
    Instant same_since;                  ///< Since when this session has been faulty, or healthy.
    std::optional<Instant> worse_since;  ///< Since when another proxy has been clearly healthier.

    [[nodiscard]] bool has_reported(Instant now) const {
      return report.trouble != edge::Trouble::untold && now - reported_at <= report_life;
    }
  };

  std::map<NodeId, Edge> edges_;
};

}  // namespace hearth
