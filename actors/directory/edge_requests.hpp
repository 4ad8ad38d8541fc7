#pragma once

#include "actors/directory/presence_table.hpp"
#include "actors/directory/service_agreement.hpp"
#include "actors/runtime/edge_sessions.hpp"
#include "messages/edge/certificate_policy.hpp"

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace hearth::directory {

/// EdgeRequests answers a directory's requests about edges, the public proxies by which browsers
/// reach homes: it registers edges, locates homes for them, and tells homes their domain. It needs
/// no quorum, does no I/O, and forgets a peer when that peer's session ends.
class EdgeRequests {
 public:
  /// Returns the devices of the account with this name. There are none if it is not known here.
  using HomesNamed = std::function<std::vector<NodeId>(const std::string& name)>;

  explicit EdgeRequests(const ServiceAgreement& agreement) : agreement_(agreement) {}

  /// Answers a `DescribeEdge`, `IntroduceEdge`, `ListTroubles` or `LocateHome`, whose header must
  /// be valid. edge_messages.hpp lists the errors of each.
  [[nodiscard]] Result<Envelope> answer(const Delivered& request, const seal::NodeList& nodes,
                                        const PresenceTable& presence,
                                        const HomesNamed& homes_named, Instant now);
  /// Returns and clears the telemetry events for the TLS certificate orders that homes reported.
  [[nodiscard]] std::vector<TelemetryEvent> take_events() { return std::exchange(events_, {}); }
  void forget(const NodeId& node, std::uint64_t session);
  /// Disconnects each edge (public proxy) that was authorised by a server no longer in `nodes`.
  void keep_permitted(const seal::NodeList& nodes, std::vector<LinkOrder>& orders) {
    edges_.keep_permitted(nodes, orders);
  }
  [[nodiscard]] std::vector<seal::EdgePermit> permits() const { return edges_.permits(); }
  [[nodiscard]] const EdgeSessions& sessions() const { return edges_; }

 private:
  void note(const edge::CertificateOrder& order, const edge::CertificatePolicy& policy);

  const ServiceAgreement& agreement_;
  std::vector<TelemetryEvent> events_;
  EdgeSessions edges_;
  /// The homes that told this directory to let browsers find them by account name (at DOMAIN/NAME),
  /// each with its session id. `PresenceTable::takes_name` may know further ones.
  std::map<NodeId, std::uint64_t> taking_names_;
};

}  // namespace hearth::directory
