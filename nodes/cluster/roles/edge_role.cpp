#include "nodes/cluster/roles/edge_role.hpp"

#include "actors/edge/edge_machine.hpp"
#include "messages/seal/edge_permit.hpp"
#include "messages/seal/ticket.hpp"
#include "nodes/cluster/edge/edge_engine.hpp"
#include "nodes/cluster/events/event_dump.hpp"
#include "nodes/cluster/fleet/member.hpp"
#include "nodes/cluster/roles/edge_health.hpp"
#include "nodes/cluster/roles/edge_site.hpp"
#include "nodes/cluster/roles/roster.hpp"
#include "nodes/common/health/connection_tracking.hpp"
#include "nodes/common/health/server_room.hpp"
#include "nodes/common/link/list_fetch.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/link/tunnel_server.hpp"
#include "nodes/common/process/node_process.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/network/tunnel_routes.hpp"
#include "nodes/common/support/program/descriptors.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::cli {

namespace {

/// A proxy that passes plain HTTP on, as nginx's `http` module does, cannot send the header. So
/// the ports of `site_listen` never expect one.
std::function<bool(int)> proxy_rule(const EdgeOptions& options) {
  if (options.trusted_proxies.empty()) {
    return {};
  }
  return [proxies = options.trusted_proxies, plain = options.site_listen](int socket) {
    const auto own = local_endpoint(socket);
    const auto peer = AddressRange::parse(peer_address(socket));
    const auto is_own = [&own](const auto& each) { return each.port == own.value().port; };
    return own && peer && std::ranges::none_of(plain, is_own) &&
           std::ranges::any_of(proxies, [&peer](const auto& each) { return each.contains(*peer); });
  };
}

Result<Listeners> listen_as_edge(const EdgeOptions& options) {
  auto endpoints = options.listen;
  endpoints.insert(endpoints.end(), options.site_listen.begin(), options.site_listen.end());
  return listen_on_all(endpoints);
}

std::function<fleet::ServerLoad()> load_of_edge(const NodeProcess& process,
                                                const edge::EdgeEngine& engine) {
  return [region = process.membership().region, &pairs = engine.counters().pairs] {
    return fleet::ServerLoad{.region = seal::is_region(region) ? region : "",
                             .streams = static_cast<std::uint32_t>(pairs.load())};
  };
}

Result<void> serve_edge(NodeProcess& process, FleetMember& member, const EdgeOptions& options,
                        Bytes permit, const edge::EdgeService& service) {
  HEARTH_TRY_VALUE(listeners, listen_as_edge(options));
  ActorInput<edge::EdgeMachine::External> input;
  const auto is_ready = [&process] { return process.is_ready(); };
  const auto browsers = browsers_within(descriptor_limit(), memory_limit(), conntrack_limit());
  const auto health = std::make_shared<EdgeHealth>(
      browsers, [&input](edge::EdgeCrowded load) { input.post(load); });
  const auto is_overloaded = [health] { return health->is_overloaded(); };
  const auto name = founding_name(process.signed_list(), process.roots());
  HEARTH_TRY_VALUE(tunnels, TunnelServer::start(is_listed_server, is_ready, is_overloaded, name));
  const auto find = [&input](edge::NameWanted wanted) { input.post(std::move(wanted)); };
  HEARTH_TRY_VALUE(site, start_edge_site(process, options, service, find));
  HEARTH_TRY_VALUE(dump, EventDump::open(process, options.node, "edge"));
  auto& events = *dump;
  auto ports = site->ports();
  ports.tunnels = tunnels->port();
  const auto count_refusal = [&metrics = process.metrics(), &events, health](edge::Refusal why) {
    health->on_refused(why);
    const auto reason = edge::refusal_names.at(static_cast<std::size_t>(why));
    metrics.count("hearth_edge_refused_total", {{"reason", std::string(reason)}});
    events.tally({"refused", {{"kind", "browser"}, {"reason", std::string(reason)}}});
  };
  const auto started_engine = edge::EdgeEngine::start(
      std::move(listeners.sockets), service.domain, descriptor_limit(), browsers,
      {[&input](edge::RouteWanted wanted) { input.post(std::move(wanted)); }, count_refusal, ports,
       proxy_rule(options), [&input](edge::SuperPeerTried trial) { input.post(trial); },
       [&input](edge::CallsCounted calls) { input.post(calls); }});
  HEARTH_TRY(started_engine);
  auto& engine = *started_engine.value();
  health->watch(engine);
  process.watch(health);
  const auto command = [&engine, &site, health](edge::EdgeMachine::Command order) {
    if (auto* for_engine = std::get_if<edge::EdgeCommand>(&order)) {
      engine.order(std::move(*for_engine));
    } else if (const auto* found = std::get_if<edge::NameFound>(&order)) {
      site->take(*found);
    } else {
      engine.set_listening(!std::get<edge::EdgeStatus>(order).is_refused);
      health->take(std::get<edge::EdgeStatus>(order));
      site->show(std::get<edge::EdgeStatus>(order));
    }
  };
  auto machine = std::make_shared<edge::EdgeMachine>(edge::EdgeMachine::Config{
      process.identity().id, std::move(permit), process.membership().nodes});
  const auto is_idle = [&engine] { return engine.counters().connections == 0; };
  const auto renew = [&input](Bytes renewed) { input.post(edge::NewPermit{std::move(renewed)}); };
  member.attach(process, {[&input] { input.post(edge::EdgeLeaving{}); }, is_idle, renew});
  Roster roster(process, {}, {options.permit, service, options.member.tokens.is_set(), renew},
                load_of_edge(process, engine));
  auto outcome =
      process.start({node_actor<edge::EdgeMachine>(std::move(machine), command, input.spawned()),
                     events.actor(), roster.actor()});
  if (outcome) {
    outcome = process.serve(listeners.bound);
  }
  member.detach();
  engine.stop();
  input.close();
  events.finish(outcome);
  process.stop();
  process.metrics().stop_observing();
  return outcome;
}

}  // namespace

Result<std::vector<AddressRange>> parse_trusted_proxies(const std::vector<std::string>& texts) {
  std::vector<AddressRange> proxies;
  for (const auto& text : texts) {
    const bool is_local = text == "localhost";
    const auto range = AddressRange::parse(is_local ? "127.0.0.1" : text);
    if (!range || text.ends_with("/0")) {
      return Error{ErrorCode::value_invalid,
                   fmt::format("'{}' cannot be a trusted proxy: give the address from which it "
                               "connects, without a port, such as 127.0.0.1 or 10.0.0.0/24",
                               text)};
    }
    proxies.push_back(*range);
    if (is_local) {
      proxies.push_back(AddressRange::parse("::1").value());
    }
  }
  return proxies;
}

Result<void> run_edge(const EdgeOptions& options, StopSignals& stop) {
  FleetMember member(options.node, options.member, Role::client, stop);
  if (const auto joined = member.join(); !joined || !joined.value()) {
    return joined ? Result<void>() : joined.error();
  }
  HEARTH_TRY_VALUE(opened, NodeProcess::open(member.node(), Role::client, "edge", {}, member));
  HEARTH_TRY_VALUE(permit, read_file(options.permit, limits::ticket_bytes_max));
  auto& process = *opened;
  const auto verify = [&process](const Bytes& bytes) {
    return seal::verify_edge_permit(bytes, process.identity().id, process.membership().nodes);
  };
  // The signer may have been replaced while this edge was off.
  if (auto fetched = verify(permit) ? Bytes() : fetch_permit(process); !fetched.empty()) {
    HEARTH_TRY(write_file(options.permit, fetched, 0644));
    permit = std::move(fetched);
  }
  const auto verified = verify(permit);
  if (!verified) {
    return Error{verified.error().code,
                 fmt::format("{}: {}; {}", options.permit.string(), verified.error().detail,
                             health::permit_remedy)};
  }
  return serve_edge(process, member, options, std::move(permit), verified.value().service);
}

}  // namespace hearth::cli
