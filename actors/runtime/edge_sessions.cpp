#include "actors/runtime/edge_sessions.hpp"

#include "actors/runtime/answer_header.hpp"
#include "messages/base/result.hpp"
#include "messages/envelope/codec.hpp"

#include <utility>

namespace hearth {

namespace {

/// A margin in percentage points, as edges (proxies for browsers) with a common fault differ by
/// chance. One is worse than another only if its failure rate is 1.5 times as high, plus this.
constexpr int missed_by_chance = 20;
/// A healthy edge handles this many connections a second, so such a load never excuses slowness.
constexpr std::uint64_t calls_of_any_edge = 20;

/// Whether the edge proxy `one` is clearly less healthy than `other`. Slowness is excused at
/// well over twice the load: that would overwhelm `other` too, and anybody can cause such a load.
bool is_worse(const edge::IntroduceEdge& one, const edge::IntroduceEdge& other) {
  const bool is_loaded = one.calls_per_s > 2ULL * other.calls_per_s + calls_of_any_edge;
  return is_fault(one.trouble) && !other.is_leaving &&
         !(one.trouble == edge::Trouble::late && is_loaded) &&
         one.missed_percent >= 3 * other.missed_percent / 2 + missed_by_chance;
}

}  // namespace

Result<void> EdgeSessions::introduce(const Delivered& message, const seal::NodeList& nodes,
                                     Instant now) {
  HEARTH_TRY_VALUE(report, unpack<edge::IntroduceEdge>(message.envelope));
  HEARTH_TRY_VALUE(permit, seal::verify_edge_permit(report.permit, message.from, nodes));
  auto& known = edges_[message.from];
  const bool is_same = known.session == message.session &&
                       is_fault(known.report.trouble) == is_fault(report.trouble);
  // Whether this session's first health report says that the edge proxy is slow. A very slow one
  // reconnects before its fault counts as lasting, so the fault may be backdated below.
  const bool returns_late = known.session == message.session &&
                            known.report.trouble == edge::Trouble::untold &&
                            report.trouble == edge::Trouble::late;
  const auto worse_since = is_same ? known.worse_since.value_or(now) : now;
  known = {message.session, std::move(permit), report, now, is_same ? known.same_since : now,
           std::nullopt};
  known.report.padding = Bytes();
  for (const auto& [id, other] : edges_) {
    if (other.has_reported(now) && is_worse(known.report, other.report)) {
      known.worse_since = worse_since;
      if (returns_late && other.reported_at - other.same_since >= lasting_after) {
        known.worse_since = known.same_since = now - lasting_after;
        break;
      }
    }
  }
  return {};
}

Envelope EdgeSessions::answer(const NodeId& asker, const Header& request, Instant now) const {
  const bool lists = request.kind == edge::ListTroubles::kind ||
                     edges_.at(asker).report.trouble != edge::Trouble::untold;
  return lists ? pack(answer_header(request), troubles(now))
               : pack(answer_header(request), Accepted{});
}

edge::TroublesListed EdgeSessions::troubles(Instant now) const {
  using edge::Trouble;
  edge::TroublesListed listed;
  int spare = 0;  // Edge proxies with room for more browsers, minus the clearly unhealthier ones.
  int votes = 0;
  for (const auto& [id, each] : edges_) {
    if (!each.has_reported(now)) {
      continue;
    }
    const auto trouble = each.report.trouble;
    const auto has_lasted = [&edge = each](Instant since) {
      return edge.reported_at - since >= lasting_after;
    };
    votes += each.report.finds_late ? 1 : -1;
    if (each.worse_since) {
      --spare;
    } else if (trouble != Trouble::crowded && !each.report.is_leaving) {
      ++spare;
    }
    if (trouble != Trouble::none && listed.edges.size() < edge::troubles_max) {
      listed.edges.push_back({id, each.permit.issuer, trouble, has_lasted(each.same_since),
                              each.worse_since && has_lasted(*each.worse_since)});
    }
  }
  // A slow edge proxy still serves, so it is not told to leave if the rest cannot take its load.
  for (auto& each : listed.edges) {
    each.is_outdone = each.is_outdone && (each.trouble != Trouble::late || spare >= 0);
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
