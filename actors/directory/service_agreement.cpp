#include "actors/directory/service_agreement.hpp"

#include "messages/envelope/codec.hpp"

#include <algorithm>

namespace hearth::directory {

namespace {

/// Returns the new value of one setting, given the votes (`voices`) of `listed` directories in all.
ServiceSetting elect_setting(ServiceSetting ServiceSettings::*which, const ServiceSetting& agreed,
                             const std::map<NodeId, CompareService>& voices, std::size_t listed) {
  const auto votes_for = [&](const Bytes& value) {
    return static_cast<std::size_t>(std::ranges::count_if(
        voices, [&](const auto& voice) { return (voice.second.own.*which).value == value; }));
  };
  for (const auto& [id, voice] : voices) {
    const auto& wanted = voice.own.*which;
    // A default replaces an agreed value only unanimously, so unconfigured servers cannot erase it.
    const auto needed = wanted.is_default && !agreed.value.empty() ? listed : listed / 2 + 1;
    // Equal values may differ in their display text, such as two spellings of a path. The agreed
    // text is kept while any directory still reports it.
    const bool is_agreed_still = std::ranges::any_of(
        voices, [&](const auto& each) { return each.second.own.*which == agreed; });
    if (!wanted.value.empty() && votes_for(wanted.value) >= needed) {
      return wanted.value == agreed.value && is_agreed_still ? agreed : wanted;
    }
  }
  return agreed;
}

/// Groups the edges (public proxies) by DNS name and port. Returns the largest group; none if tied.
std::vector<seal::EdgePermit> leading_edges(const std::vector<seal::EdgePermit>& edges) {
  std::map<std::pair<std::string, std::uint16_t>, std::vector<seal::EdgePermit>> by_domain;
  for (const auto& edge : edges) {
    by_domain[{edge.service.domain, edge.service.port}].push_back(edge);
  }
  std::vector<seal::EdgePermit> leading;
  std::size_t most = 0;
  for (const auto& [domain, same] : by_domain) {
    if (same.size() > most) {
      leading = same;
      most = same.size();
    } else if (same.size() == most) {
      leading.clear();
    }
  }
  return leading;
}

}  // namespace

ServiceAgreement::ServiceAgreement(const NodeId& self, std::shared_ptr<ServiceView> view)
    : self_(self),
      view_(view ? std::move(view) : std::make_shared<ServiceView>()),
      record_(view_->record()),
      for_homes_(record_.edges, view_->certificates()) {}

void ServiceAgreement::directory_up(const PeerInfo& peer) {
  peers_.insert_or_assign(peer.node, Peer{peer.session});
  has_news_ = true;
}

void ServiceAgreement::directory_down(const NodeId& node, std::uint64_t session) {
  if (const auto peer = peers_.find(node);
      peer != peers_.end() && peer->second.session == session) {
    peers_.erase(peer);
    has_news_ = true;
  }
}

void ServiceAgreement::set_silent(const NodeId& node, bool is_silent) {
  if (const auto peer = peers_.find(node); peer != peers_.end()) {
    has_news_ = std::exchange(peer->second.is_silent, is_silent) != is_silent || has_news_;
  }
}

Result<void> ServiceAgreement::take(const Delivered& message) {
  if (message.role != Role::directory) {
    return Error{ErrorCode::not_allowed, "only directories compare the service's settings"};
  }
  HEARTH_TRY_VALUE(said, unpack<CompareService>(message.envelope));
  const auto& theirs = said.record;
  if (!theirs.edges.domain.empty() &&
      (!edge::is_domain(theirs.edges.domain) || theirs.edges.port == 0)) {
    return Error{ErrorCode::message_malformed, "the domain is no DNS name with a port"};
  }
  // Adopt the newer `ServiceRecord`. The encoded bytes break a tie, so all directories pick the
  // same one. A change that only the losing record had is made again by a later `review`.
  if (theirs.version > record_.version ||
      (theirs.version == record_.version && encode(theirs) > encode(record_))) {
    record_ = theirs;
  }
  if (const auto peer = peers_.find(message.from); peer != peers_.end()) {
    peer->second.said = std::move(said);
    has_news_ = true;
  }
  return {};
}

std::size_t ServiceAgreement::linked() const {
  const auto answers = [](const auto& peer) { return !peer.second.is_silent; };
  return 1 + static_cast<std::size_t>(std::ranges::count_if(peers_, answers));
}

ServiceAgreement::Place ServiceAgreement::place() const {
  Place place;
  for (const auto& [id, peer] : peers_) {
    if (peer.said && !peer.is_silent) {
      ++place.of;
      place.number += id < self_ ? 1 : 0;
    }
  }
  return place;
}

std::map<NodeId, CompareService> ServiceAgreement::voices() const {
  std::map<NodeId, CompareService> all{{self_, own_}};
  for (const auto& [id, peer] : peers_) {
    if (peer.said && !peer.is_silent) {
      all.emplace(id, *peer.said);
    }
  }
  return all;
}

bool ServiceAgreement::review(std::vector<seal::EdgePermit> edges, const seal::NodeList& nodes,
                              Instant now, std::vector<Tell>& tells) {
  const auto listed = static_cast<std::size_t>(std::ranges::count_if(
      nodes.nodes, [](const auto& node) { return node.role == Role::directory; }));
  const bool is_new_list = std::exchange(list_version_, nodes.version()) != nodes.version();
  has_news_ = has_news_ || edges != edges_ || listed != listed_ || is_new_list;
  listed_ = listed;
  edges_ = std::move(edges);
  const auto before = std::exchange(own_, view_->own());
  if (hears_majority()) {
    decide(now);
  } else {
    proposal_.reset();
  }
  own_.record = record_;
  if (own_ != before) {
    has_news_ = true;
    repeat_at_ = now;
  }
  tell(now, tells);
  if (!std::exchange(has_news_, false)) {
    return false;
  }
  view_->show({record_, voices(), edges_, nodes});
  const std::pair for_homes(record_.edges, view_->certificates());
  return std::exchange(for_homes_, for_homes) != for_homes;
}

void ServiceAgreement::decide(Instant now) {
  const auto before = record_;
  const auto all = voices();
  for (const auto which :
       {&ServiceSettings::store, &ServiceSettings::certificates, &ServiceSettings::quota}) {
    record_.settings.*which = elect_setting(which, record_.settings.*which, all, listed_);
  }
  if (std::ranges::any_of(edges_, [this](const auto& edge) {
        return edge.service == record_.edges && edge.edge != record_.sole_edge;
      })) {
    record_.sole_edge = {};
  }
  const auto earlier = std::exchange(proposal_, propose(all));
  if (proposal_) {
    if (!earlier || earlier->edges != proposal_->edges) {
      proposed_at_ = now;
    }
    if (now - proposed_at_ >= proposal_->wait) {
      record_.edges = proposal_->edges;
      record_.sole_edge = proposal_->sole_edge;
    }
  }
  record_.version += record_ == before ? 0 : 1;
}

std::optional<ServiceAgreement::Proposal> ServiceAgreement::propose(
    const std::map<NodeId, CompareService>& heard) const {
  const auto leading = leading_edges(edges_);
  if (leading.empty()) {
    return std::nullopt;
  }
  const auto& wanted = leading.front().service;
  const auto alone = leading.size() == 1 ? leading.front().edge : NodeId{};
  const auto after = [&](Millis wait) { return std::optional(Proposal{wanted, alone, wait}); };
  if (wanted == record_.edges) {
    return !alone.is_zero() && linked() == listed_ ? after(alone_time) : std::nullopt;
  }
  if (alone.is_zero()) {
    return after(2 * leading.size() > listed_ ? settle_time : settle_time_in_doubt);
  }
  const bool is_first = record_.edges.domain.empty();
  if (listed_ > 1) {
    // Wait longer to adopt a first domain while a directory has not reported: it may already have
    // agreed on a domain.
    if (is_first) {
      return after(heard.size() == listed_ ? settle_time : settle_time_in_doubt);
    }
    const auto has_it = [&](const auto& each) { return each.second.own_edge == alone; };
    const auto has_none = [](const auto& each) { return each.second.own_edge.is_zero(); };
    const bool is_of_the_only_server_with_one =
        std::ranges::any_of(heard, has_it) &&
        static_cast<std::size_t>(std::ranges::count_if(heard, has_none)) + 1 == listed_;
    return alone == record_.sole_edge || is_of_the_only_server_with_one ? after(settle_time)
                                                                        : std::nullopt;
  }
  // A service's only directory takes the DNS domain from the edge (public proxy) in its own
  // process, if any. Otherwise it may delay taking a lone edge's domain, as more may yet connect.
  if (!own_.own_edge.is_zero()) {
    return alone == own_.own_edge ? after(Millis{0}) : std::nullopt;
  }
  return after(is_first || alone == record_.sole_edge ? Millis{0} : settle_time_in_doubt);
}

void ServiceAgreement::tell(Instant now, std::vector<Tell>& tells) {
  if (own_ == CompareService{} && edges_.empty()) {
    return;
  }
  const bool is_due = now >= repeat_at_;
  repeat_at_ = is_due ? now + repeat_period : repeat_at_;
  for (auto& [id, peer] : peers_) {
    if (!std::exchange(peer.is_told, true) || is_due) {
      Header header;
      header.from = {self_, "accounts"};
      header.to = {id, "accounts"};
      tells.push_back({id, link::TrafficClass::command, pack(header, own_)});
    }
  }
}

}  // namespace hearth::directory
