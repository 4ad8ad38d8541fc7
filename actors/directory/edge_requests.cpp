#include "actors/directory/edge_requests.hpp"

#include "actors/runtime/answer_header.hpp"
#include "messages/edge/edge_messages.hpp"
#include "messages/envelope/codec.hpp"

#include <algorithm>
#include <array>

namespace hearth::directory {

Result<Envelope> EdgeRequests::answer(const Delivered& request, const seal::NodeList& nodes,
                                      const PresenceTable& presence, const HomesNamed& homes_named,
                                      Instant now) {
  const auto header = header_of(request.envelope).value();
  if (header.kind == edge::DescribeEdge::kind) {
    const auto told = unpack<edge::DescribeEdge>(request.envelope);
    if (told && told.value().takes_name && request.role == Role::home) {
      taking_names_.insert_or_assign(request.from, request.session);
    } else if (!request.reply_to) {
      taking_names_.erase(request.from);
    }
    const auto policy =
        request.role == Role::home ? agreement_.view().certificates() : edge::CertificatePolicy{};
    const auto is_bound = [](const edge::Authority& each) { return !each.eab_key.empty(); };
    // Secret ACME (EAB) keys go only to a home on a super-peer, which proves it has an account.
    const bool is_attached = !presence.super_peers_of(request.from).empty();
    if (std::ranges::any_of(policy.authorities, is_bound) && !is_attached) {
      return Error{ErrorCode::home_offline, "the home is attached to no super-peer"};
    }
    if (told && is_attached) {
      note(told.value().order, policy);
    }
    // Without an edge (a public proxy) a CA cannot reach the home, so the home gets no domain.
    const auto service = edges_.empty() ? edge::EdgeService{} : agreement_.edges();
    return pack(answer_header(header),
                edge::EdgeDescribed{service, policy, !agreement_.hears_majority()});
  }
  if (header.kind == edge::IntroduceEdge::kind) {
    HEARTH_TRY(edges_.introduce(request, nodes, now));
  }
  if (header.kind != edge::LocateHome::kind) {
    return edges_.answer(request.from, header, now);
  }
  if (!edges_.has(request.from, request.session)) {
    return Error{ErrorCode::not_allowed, "only an edge locates homes by their label"};
  }
  HEARTH_TRY_VALUE(wanted, unpack<edge::LocateHome>(request.envelope));
  auto home = presence.home_with(wanted.label);
  if (const auto& name = wanted.name; !name.empty()) {
    const auto homes = homes_named(name);
    const auto found = std::ranges::find_if(homes, [&](const NodeId& each) {
      return presence.takes_name(each) || taking_names_.contains(each);
    });
    home = found == homes.end() ? std::nullopt : std::optional(*found);
  }
  if (!home) {
    return Error{ErrorCode::home_offline, "no home with this label is attached"};
  }
  return pack(answer_header(header), edge::HomeLocated{*home, presence.super_peers_of(*home)});
}

void EdgeRequests::note(const edge::CertificateOrder& order,
                        const edge::CertificatePolicy& policy) {
  constexpr std::array actions{"", "first", "renewed", "rate_limited", "failed", "expiring"};
  const auto outcome = static_cast<std::size_t>(order.outcome);
  if (outcome == 0 || outcome >= actions.size()) {
    return;
  }
  const bool is_named = order.authority > 0 && order.authority <= policy.authorities.size();
  const auto url = is_named ? policy.authorities[order.authority - 1U].directory : "//default";
  const auto host = url.find("//") + 2;
  const auto authority = url.substr(host, url.find('/', host) - host);
  events_.push_back({"certificate", {{"action", actions.at(outcome)}, {"kind", authority}}});
}

void EdgeRequests::forget(const NodeId& node, std::uint64_t session) {
  edges_.forget(node, session);
  if (const auto found = taking_names_.find(node);
      found != taking_names_.end() && found->second == session) {
    taking_names_.erase(found);
  }
}

}  // namespace hearth::directory
