#include "actors/directory/edge_requests.hpp"

#include "actors/runtime/answer_header.hpp"
#include "messages/edge/edge_messages.hpp"
#include "messages/envelope/codec.hpp"

namespace hearth::directory {

Result<Envelope> answer_edge_request(const Delivered& request, const Header& header,
                                     const seal::NodeList& nodes, const PresenceTable& presence,
                                     EdgeSessions& edges) {
  if (header.kind == MessageKind::describe_edge) {
    return pack(answer_header(header), edge::EdgeDescribed{edges.service()});
  }
  if (header.kind == MessageKind::introduce_edge) {
    if (const auto introduced = edges.introduce(request, nodes); !introduced) {
      return introduced.error();
    }
    return pack(answer_header(header), Accepted{});
  }
  if (!edges.has(request.from, request.session)) {
    return Error{ErrorCode::not_allowed, "only an edge locates homes by their label"};
  }
  const auto wanted = unpack<edge::LocateHome>(request.envelope);
  if (!wanted) {
    return wanted.error();
  }
  const auto home = presence.home_with(wanted.value().label);
  if (!home) {
    return Error{ErrorCode::home_offline, "no home with this label is attached"};
  }
  return pack(answer_header(header), edge::HomeLocated{*home, presence.super_peers_of(*home)});
}

}  // namespace hearth::directory
