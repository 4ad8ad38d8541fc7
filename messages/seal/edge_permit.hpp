#pragma once
// A listed node's word that a key belongs to an edge of the service. Edges are not in the node
// list, because programs that are older than they are would refuse such a list.
// Source: docs/dev/formats/edge.md.

#include "messages/base/result.hpp"
#include "messages/edge/home_name.hpp"
#include "messages/seal/identity.hpp"
#include "messages/seal/node_list.hpp"

namespace hearth::seal {

/// It holds for as long as its issuer is in the node list.
struct EdgePermit {
  NodeId issuer;
  NodeId edge;
  edge::EdgeService service;
  friend bool operator==(const EdgePermit&, const EdgePermit&) = default;
};

/// Precondition: `edge::is_domain(service.domain)`, and the port is not 0.
[[nodiscard]] Bytes sign_edge_permit(const NodeId& edge, const edge::EdgeService& service,
                                     const Identity& issuer);

/// Checks that a node of `nodes` signed the permit for `edge`. Errors: `certificate_invalid`.
[[nodiscard]] Result<EdgePermit> verify_edge_permit(BytesView signed_permit, const NodeId& edge,
                                                    const NodeList& nodes);

}  // namespace hearth::seal
