#include "actors/fleet/roster_machine.hpp"

#include "actors/runtime/answer_header.hpp"
#include "messages/envelope/codec.hpp"

#include <algorithm>
#include <utility>

namespace hearth::fleet {

std::uint64_t seconds_since_1970(WallTime time) {
  return static_cast<std::uint64_t>(std::max(time, WallTime{}).time_since_epoch() /
                                    std::chrono::seconds(1));
}

KnownEdges edges_of(const RosterState& state) {
  KnownEdges known;
  for (const auto& [id, each] : state.edges) {
    known.edges.push_back(each);
  }
  return known;
}

RosterMachine::RosterMachine(const NodeId& self, seal::NodeList nodes, const KnownEdges& stored)
    : self_(self), nodes_(std::move(nodes)) {
  for (const auto& each : stored.edges) {
    state_.edges.emplace(each.edge, each);
  }
}

/// An edge proxy dials the directories here, since its other actors run only once it is authorised.
RosterMachine::Effects RosterMachine::start(Instant /*now*/) {
  Effects out;
  for (const auto& node : nodes_.nodes) {
    if (is_edge() && node.role == Role::directory) {
      out.link.emplace_back(Dial{node.id()});
    }
  }
  return shown(std::move(out));
}

RosterMachine::Effects RosterMachine::step(const RosterFacts& facts, Instant now) {
  facts_ = facts;
  note_edges();
  return shown(report(now));
}

void RosterMachine::note_edges() {
  const auto now = seconds_since_1970(facts_.now);
  auto& edges = state_.edges;
  for (auto& [id, known] : edges) {
    const auto order = facts_.signed_anew.find(id);
    if (order != facts_.signed_anew.end() && order->second.empty() && !known.is_forgotten) {
      known.is_forgotten = true;
      known.noted_at = std::max(now, known.noted_at + 1);
    }
  }
  // Record the signer and domain of each connected proxy's authorisation, overriding other reports.
  std::set<NodeId> connected;
  for (const auto& [issuer, id, service] : facts_.accepted) {
    connected.insert(id);
    auto& known = edges[id];
    if (known.issuer != issuer || known.service != service || known.is_forgotten) {
      known = {id, issuer, service, now};
    } else if (known.noted_at < seconds_since_1970(facts_.now - note_period)) {
      known.noted_at = now;
    }
    known.renews_itself = known.renews_itself || facts_.of_servers.contains(id);
  }
  // Forget an edge proxy that shut down on purpose. If it returns, its join token admits it again.
  for (auto& [id, known] : edges) {
    const auto load = state_.loads.find(id);
    if (load != state_.loads.end() && load->second.is_leaving && !connected.contains(id)) {
      known.is_forgotten = true;
      known.noted_at = std::max(now, known.noted_at + 1);
      state_.loads.erase(load);
    }
  }
  std::erase_if(edges, [oldest = seconds_since_1970(facts_.now - memory)](const auto& each) {
    return each.second.noted_at < oldest;
  });
  const auto worth = [&connected](const auto& each) {
    return std::pair(connected.contains(each.first), each.second.noted_at);
  };
  while (edges.size() > known_edges_max) {
    edges.erase(std::ranges::min_element(edges, {}, worth));
  }
  std::erase_if(state_.loads, [this](const auto& each) {
    return !state_.edges.contains(each.first) && nodes_.find(each.first) == nullptr;
  });
}

RosterMachine::Effects RosterMachine::report(Instant now) {
  Effects out;
  for (auto& [id, directory] : directories_) {
    const bool has_news = directory.told != facts_.own.load && now >= directory.news_at;
    if (has_news || now >= directory.report_at) {
      directory.told = facts_.own.load;
      directory.news_at = has_news ? now + news_period : directory.news_at;
      directory.report_at = now + (is_edge() ? edge_period : server_period);
      Header header;
      header.from = {self_, name};
      header.to = {id, name};
      out.asks.push_back({.token = ++last_token_, .to = id, .envelope = pack(header, facts_.own)});
    }
  }
  return out;
}

RosterMachine::Effects RosterMachine::step(const Delivered& request, Instant /*now*/) {
  Effects out;
  const auto header = header_of(request.envelope);
  if (!request.reply_to || !header) {
    return out;
  }
  const auto told = unpack<ReportServer>(request.envelope);
  if (!told) {
    out.replies.push_back({*request.reply_to, told.error()});
    return out;
  }
  const auto known = state_.edges.find(request.from);
  const bool is_known_edge = known != state_.edges.end() && !known->second.is_forgotten;
  ServerReported answer{.term = facts_.term};
  if (is_known_edge && facts_.signed_anew.contains(request.from)) {
    answer.permit = facts_.signed_anew.at(request.from);
  }
  if (request.role == Role::directory) {
    answer.known = edges_of(state_);
  }
  out.replies.push_back({*request.reply_to, pack(answer_header(header.value()), answer)});
  if (!is_known_edge && request.role == Role::client) {
    return out;
  }
  if (is_known_edge && told.value().has_join_token) {
    known->second.renews_itself = true;
  }
  state_.loads.insert_or_assign(request.from, told.value().load);
  state_.disk_problems.erase(request.from);
  if (!told.value().disk_problem.empty()) {
    state_.disk_problems.emplace(request.from, told.value().disk_problem);
  }
  return shown(std::move(out));
}

RosterMachine::Effects RosterMachine::step(const Answered& answer, Instant /*now*/) {
  if (!answer.answer) {
    return {};
  }
  const auto told = unpack<ServerReported>(answer.answer.value());
  if (!told) {
    return {};
  }
  state_.term = std::max(state_.term, told.value().term);
  if (const auto permit = seal::verify_edge_permit(told.value().permit, self_, nodes_)) {
    state_.permit = told.value().permit;
    state_.service = permit.value().service;
  }
  for (auto theirs : told.value().known.edges) {
    theirs.noted_at = std::min(theirs.noted_at, seconds_since_1970(facts_.now));
    const auto own = state_.edges.find(theirs.edge);
    if (is_valid(theirs) && (own == state_.edges.end() || own->second.noted_at < theirs.noted_at)) {
      state_.edges.insert_or_assign(theirs.edge, theirs);
    }
  }
  note_edges();
  return shown({});
}

RosterMachine::Effects RosterMachine::step(const PeerUp& up, Instant now) {
  if (up.peer.role != Role::directory && up.peer.role != Role::super_peer) {
    return {};
  }
  state_.loads.try_emplace(up.peer.node);  // It counts from now on, before its first report.
  if (up.peer.role == Role::directory) {
    directories_.insert_or_assign(up.peer.node, Directory{up.peer.session, now});
  }
  return shown(report(now));
}

RosterMachine::Effects RosterMachine::step(const PeerDown& down, Instant /*now*/) {
  std::erase_if(directories_, [&down](const auto& each) {
    return each.first == down.node && each.second.session == down.session;
  });
  // An edge's last load is kept, because it is the only record of the edge's region.
  const auto loads_ended = state_.edges.contains(down.node) ? 0 : state_.loads.erase(down.node);
  return loads_ended + state_.disk_problems.erase(down.node) == 0 ? Effects{} : shown({});
}

RosterMachine::Effects RosterMachine::step(const NodesListed& listed, Instant /*now*/) {
  nodes_ = listed.nodes;
  return {};
}

RosterMachine::Effects RosterMachine::shown(Effects out) {
  if (shown_ != state_) {
    shown_ = state_;
    out.commands.push_back(state_);
  }
  return out;
}

}  // namespace hearth::fleet
