#include "actors/runtime/edge_sessions.hpp"

#include "actors/runtime/answer_header.hpp"
#include "messages/envelope/codec.hpp"

#include <utility>

namespace hearth {

Result<void> EdgeSessions::introduce(const Delivered& message, const seal::NodeList& nodes,
                                     Instant now) {
  const auto request = unpack<edge::IntroduceEdge>(message.envelope);
  auto permit = request ? seal::verify_edge_permit(request.value().permit, message.from, nodes)
                        : request.error();
  if (!permit) {
    return permit.error();
  }
  auto& known = edges_[message.from];
  const bool is_same = known.session == message.session &&
                       is_fault(known.report.trouble) == is_fault(request.value().trouble);
  known = {message.session, std::move(permit.value()), request.value(), now,
           is_same ? known.same_since : now};
  return {};
}

Envelope EdgeSessions::answer(const NodeId& asker, const Header& request, Instant now) const {
  const bool lists = request.kind == MessageKind::list_troubles ||
                     edges_.at(asker).report.trouble != edge::Trouble::untold;
  return lists ? pack(answer_header(request), troubles(now))
               : pack(answer_header(request), Accepted{});
}

edge::TroublesListed EdgeSessions::troubles(Instant now) const {
  using edge::Trouble;
  edge::TroublesListed listed;
  std::size_t serving = 0;
  int votes = 0;
  for (const auto& [id, each] : edges_) {
    const auto trouble = each.report.trouble;
    if (trouble == Trouble::untold || now - each.reported_at > report_life) {
      continue;
    }
    const bool is_lasting = each.reported_at - each.same_since >= lasting_after;
    votes += each.report.finds_late ? 1 : -1;
    serving += is_lasting && !is_fault(trouble) && !each.report.is_leaving ? 1U : 0U;
    if (trouble != Trouble::none && listed.edges.size() < edge::troubles_max) {
      listed.edges.push_back({id, each.permit.issuer, trouble, is_lasting});
    }
  }
  // Late edges still serve, and their load must not make the rest late too.
  for (auto& each : listed.edges) {
    each.is_outdone = each.is_lasting && is_fault(each.trouble) &&
                      serving >= (each.trouble == Trouble::late ? listed.edges.size() : 1);
  }
  listed.is_late = votes > 0;
  return listed;
}

void EdgeSessions::forget(const NodeId& node, std::uint64_t session) {
  if (has(node, session)) {
    edges_.erase(node);
  }
}

void EdgeSessions::keep_permitted(const seal::NodeList& nodes, std::vector<LinkOrder>& orders) {
  std::erase_if(edges_, [&nodes, &orders](const auto& entry) {
    const bool is_struck = nodes.find(entry.second.permit.issuer) == nullptr;
    if (is_struck) {
      orders.emplace_back(DropPeer{entry.first, entry.second.session});
    }
    return is_struck;
  });
}

bool EdgeSessions::has(const NodeId& node, std::uint64_t session) const {
  const auto found = edges_.find(node);
  return found != edges_.end() && found->second.session == session;
}

std::vector<seal::EdgePermit> EdgeSessions::permits() const {
  std::vector<seal::EdgePermit> all;
  all.reserve(edges_.size());
  for (const auto& [id, each] : edges_) {
    all.push_back(each.permit);
  }
  return all;
}

}  // namespace hearth
