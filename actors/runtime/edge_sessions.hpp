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

/// EdgeSessions knows which clients of a directory or super-peer have shown an edge's permit. It
/// also compares their reports, because edges have no sessions with each other.
class EdgeSessions {
 public:
  /// An edge's fault must last this long before it is reported as lasting, or as worse than another
  /// edge's, because edges notice the start and end of a common fault at different times.
  static constexpr Millis lasting_after{8000};
  static constexpr Millis report_life{7000};

  /// Stores an edge's permit and health report. Errors: `message_malformed`, `certificate_invalid`.
  [[nodiscard]] Result<void> introduce(const Delivered& message, const seal::NodeList& nodes,
                                       Instant now);
  /// Returns the answer to a `ListTroubles`, or to an `IntroduceEdge` that `introduce` accepted.
  [[nodiscard]] Envelope answer(const NodeId& asker, const Header& request, Instant now) const;
  void forget(const NodeId& node, std::uint64_t session);
  /// Forgets and disconnects each edge whose permit was signed by a server that is not in `nodes`.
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
    std::optional<Instant> worse_since;  ///< Since when another edge has done clearly better.

    [[nodiscard]] bool has_reported(Instant now) const {
      return report.trouble != edge::Trouble::untold && now - reported_at <= report_life;
    }
  };

  std::map<NodeId, Edge> edges_;
};

}  // namespace hearth
