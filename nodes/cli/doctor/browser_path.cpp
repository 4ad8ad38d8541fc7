#include "nodes/cli/doctor/browser_path.hpp"

#include "actors/edge/edge_finder.hpp"
#include "actors/health/server_checks.hpp"
#include "messages/edge/tunnel.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cluster/admin/edge_domain.hpp"
#include "nodes/cluster/admin/server_entry.hpp"
#include "nodes/common/client/http_transfer.hpp"
#include "nodes/common/http/public_url.hpp"
#include "nodes/common/link/local_subnets.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/process/short_node.hpp"
#include "nodes/common/support/network/public_address.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <functional>
#include <future>
#include <memory>
#include <set>
#include <utility>
#include <vector>

namespace hearth::cli::doctor {
namespace {

constexpr Millis directory_patience{3000};
/// A dormant home may wait 3 s for its directories.
constexpr Millis path_patience{8000};
/// A router with NAT loopback leads back at once.
constexpr Millis router_patience{1500};

/// Asks all directories for the edges, and reports an empty domain too.
class EdgeQuestion : public edge::EdgeFinder {
 public:
  EdgeQuestion(const NodeId& self, seal::NodeList list)
      : EdgeFinder(self), list_(std::move(list)) {}

  [[nodiscard]] Effects start(Instant /*now*/) const {
    Effects out;
    for (const auto& node : list_.nodes) {
      if (node.role == Role::directory) {
        out.link.emplace_back(Dial{node.id()});
      }
    }
    return out;
  }
  using EdgeFinder::step;
  [[nodiscard]] Effects step(const Answered& answer, Instant now) {
    auto out = EdgeFinder::step(answer, now);
    out.commands.resize(1);
    return out;
  }

 private:
  seal::NodeList list_;
};

edge::EdgeService find_edges(const seal::NodeList& list) {
  const auto keys = seal::Identity::generate();
  std::optional<std::promise<edge::EdgeService>> promise(std::in_place);
  auto answer = promise->get_future();
  const auto take = [&promise](edge::EdgeService service) {
    if (auto first = std::exchange(promise, std::nullopt)) {
      first->set_value(std::move(service));
    }
  };
  const ShortNode node(
      keys, Role::client, list,
      {node_actor<EdgeQuestion>(std::make_shared<EdgeQuestion>(keys.id, list), take)});
  const bool is_told = answer.wait_for(directory_patience) == std::future_status::ready;
  return is_told ? answer.get() : edge::EdgeService{};
}

/// Tries one address, IP:PORT, for at most that long.
using Probe = std::function<bool(const std::string& target, Millis patience)>;

Result<TransferAnswer> fetch_at(const std::string& url, const std::string& target, Millis patience,
                                bool trusts_any_name = false) {
  TransferRequest request;
  request.url = url;
  request.budget = patience;
  request.connect_to = target;
  request.trusts_any_issuer = true;
  request.trusts_any_name = trusts_any_name;
  return transfer_whole(request, 1U << 20U);
}

Probe page_probe(const std::string& url) {
  return [url](const std::string& target, Millis patience) {
    const auto answer = fetch_at(url, target, patience);
    return answer && answer.value().head.status == 200;
  };
}

/// TLS with a name below the domain, which a proxy passes on as it does a phone's connection.
Probe edge_probe(const seal::Endpoint& name) {
  return [page = to_text(name) + "/healthz"](const std::string& target, Millis patience) {
    const auto answer = fetch_at("https://" + page, target, patience, true);
    return answer && answer.value().body == edge::check_answer;
  };
}

/// An overloaded edge still answers 200, so that nobody takes it out of service.
Probe keeps_up_probe(const seal::Endpoint& name) {
  return
      [url = "https://" + to_text(name) + "/healthz"](const std::string& target, Millis patience) {
        const auto answer = fetch_at(url, target, patience, true);
        return !answer || answer.value().head.retry_after_s == 0;
      };
}

/// Fails only for an edge that names another cluster.
Probe cluster_probe(const seal::Endpoint& name, const std::string& cluster) {
  return [url = "https://" + to_text(name) + "/cluster",
          own = fmt::format("{}{}\n", edge::cluster_answer, cluster)](const std::string& target,
                                                                      Millis timeout) {
    const auto answer = fetch_at(url, target, timeout, true);
    return !answer || !answer.value().body.starts_with(edge::cluster_answer) ||
           answer.value().body == own;
  };
}

/// The public addresses of the servers on this machine that may be those of its router.
std::set<std::string> router_addresses(const seal::NodeList& list) {
  std::set<std::string> addresses;
  for (const auto& server : servers_of(list)) {
    if (address_behind_router() && is_claimed(server.address)) {
      std::ranges::copy_if(published_addresses(server.address.host),
                           std::inserter(addresses, addresses.end()), may_be_own_router);
    }
  }
  return addresses;
}

/// Whether `port` fails even from inside. It cannot, if only the router has that port.
bool fails_here(std::uint16_t port, const Probe& probe) {
  auto own = local_addresses();
  own.insert(own.begin(), AddressRange::parse("127.0.0.1").value());
  return is_claimed({any_edge, port}) && std::ranges::none_of(own, [&](const auto& each) {
           return probe(to_text(seal::Endpoint{each.address(), port}), path_patience);
         });
}

/// The addresses of a name, as IP:PORT.
struct Reach {
  std::size_t tried = 0;
  std::vector<std::string> dead;
  std::vector<std::string> hidden;  ///< Those of this machine's router, which do not lead back.
};

Reach try_each_address(const seal::Endpoint& name, const Probe& probe,
                       const std::set<std::string>& routers) {
  std::vector<std::pair<seal::Endpoint, std::future<bool>>> tries;
  // Browsers ask no name server for these.
  const auto host = name.host.ends_with(".localhost") ? "127.0.0.1" : name.host;
  for (const auto& address : look_up({host, name.port})) {
    const auto target = numeric_endpoint(address);
    const auto is_same = [&target](const auto& each) { return each.first == target; };
    // A machine without a route, as for IPv6 in many networks, says nothing about an address.
    if (std::ranges::none_of(tries, is_same) && start_connect(address)) {
      tries.emplace_back(
          target, std::async(std::launch::async, probe, to_text(target),
                             routers.contains(target.host) ? router_patience : path_patience));
    }
  }
  Reach reach{tries.size(), {}, {}};
  for (auto& [target, answers] : tries) {
    if (!answers.get()) {
      const bool is_hidden = routers.contains(target.host) && !fails_here(name.port, probe);
      (is_hidden ? reach.hidden : reach.dead).push_back(to_text(target));
    }
  }
  std::ranges::sort(reach.dead);
  return reach;
}

Verdict verdict_on_path(const Reach& reach, const std::string& shown) {
  if (reach.tried == 0) {
    return {Status::skipped, fmt::format("this machine finds no address for {}", shown),
            "if phones find none either, the operator must create that DNS record"};
  }
  if (!reach.dead.empty()) {
    return {
        Status::warning,
        fmt::format("{} does not answer this machine at {}, so phones {}", shown,
                    fmt::join(reach.dead, ", "),
                    reach.dead.size() == reach.tried ? "probably cannot connect"
                                                     : "may wait before they try another address"),
        "the operator must start or restart the edge there, open its port, or remove the DNS "
        "record; a proxy in front must pass the name on, with the PROXY protocol exactly if "
        "the edge has --trusted-proxy"};
  }
  if (!reach.hidden.empty()) {
    return {Status::skipped,
            fmt::format("{} cannot be tried from here: {} does not lead back to this machine",
                        shown, fmt::join(reach.hidden, ", ")),
            "behind a router without NAT loopback that is normal, so try a phone on mobile data"};
  }
  return {Status::ok, fmt::format("{} answers at each of its addresses", shown)};
}

/// What a TV asks for when its owner types DOMAIN/NAME. Empty if nothing is wrong.
std::string short_address_remedy(const std::string& domain, const std::set<std::string>& routers) {
  const auto reach =
      try_each_address({domain, 80}, page_probe(fmt::format("http://{}/healthz", domain)), routers);
  if (reach.tried == 0) {
    return fmt::format("for short addresses, create a DNS record for {} too", domain);
  }
  return reach.dead.empty()
             ? ""
             : fmt::format("for short addresses, let {} lead to the edge as `hearth serve` says",
                           fmt::join(reach.dead, ", "));
}

/// The host of the only server to which `name` leads, if there are others. A name that also leads
/// elsewhere, as to a load balancer, may not depend on that server.
std::optional<std::string> only_server_behind(const std::string& name, const seal::NodeList& list) {
  const auto addresses = published_addresses(name);
  std::optional<std::string> only;
  bool has_others = false;
  for (const auto& server : servers_of(list)) {
    const auto own = published_addresses(server.address.host);
    const auto is_own = [&own](const auto& each) { return std::ranges::count(own, each) > 0; };
    if (std::ranges::none_of(addresses, is_own)) {
      has_others = true;
    } else if (std::ranges::all_of(addresses, is_own)) {
      only = server.address.host;
    }
  }
  return has_others ? only : std::nullopt;
}

}  // namespace

bool has_geographic_dns(const std::string& domain) {
  const auto found = published_addresses(fmt::format("{}.{}", geographic_label, domain));
  return std::ranges::count(found, std::string(geographic_address)) > 0;
}

std::vector<std::string> single_edge_warnings(const seal::NodeList& list) {
  const auto service = find_edges(list);
  const auto& domain = service.domain;
  if (domain.empty()) {
    return {};
  }
  std::vector<std::string> found;
  const auto of_homes = only_server_behind(std::string(edge::check_label) + domain, list);
  const auto only = of_homes ? of_homes : only_server_behind(domain, list);
  if (only && !has_geographic_dns(domain)) {
    found.push_back(fmt::format(
        "DNS leads {}{} only to {}, so {} while that server is down: give the name an address "
        "record for each edge (docs/operating/three_servers.md)",
        of_homes ? "*." : "", domain, *only,
        of_homes ? "no phone plays" : "the site and short addresses fail"));
  }
  const seal::Endpoint site{domain, service.port};
  const auto secure = try_each_address(site, page_probe("https://" + to_text(site) + "/healthz"),
                                       router_addresses(list));
  if (!secure.dead.empty() && secure.dead.size() + secure.hidden.size() < secure.tried) {
    found.push_back(fmt::format(
        "the site has no certificate at {}, so the link of `hearth invite` fails there: give every "
        "server a certificate of yours (docs/operating/three_servers.md)",
        fmt::join(secure.dead, ", ")));
  }
  return found;
}

std::optional<Verdict> path_to_edges(const seal::NodeList& list, const std::string& cluster) {
  const auto [domain, port] = find_edges(list);
  if (domain.empty()) {
    return std::nullopt;
  }
  const auto routers = router_addresses(list);
  const seal::Endpoint name{std::string(edge::check_label) + domain, port};
  const auto reach = try_each_address(name, edge_probe(name), routers);
  auto verdict = verdict_on_path(reach, "*." + domain);
  const auto foreign = verdict.status == Status::ok && !cluster.empty()
                           ? try_each_address(name, cluster_probe(name, cluster), {})
                           : Reach{};
  if (!foreign.dead.empty()) {
    return Verdict{Status::warning,
                   fmt::format("the edge at {} belongs to another cluster, so phones fail there",
                               fmt::join(foreign.dead, ", ")),
                   "one of the two has probably started on an empty disk. Look at `hearth cluster "
                   "nodes` on both: stop the one that lists only itself, and mount its disk or let "
                   "it join with an empty folder. Never move aside a folder that has the accounts. "
                   "If the edge is not yours, remove its DNS record"};
  }
  const auto busy =
      verdict.status == Status::ok ? try_each_address(name, keeps_up_probe(name), {}) : Reach{};
  if (!busy.dead.empty()) {
    return Verdict{Status::warning,
                   fmt::format("the edge at {} is overloaded, and sends phones away",
                               fmt::join(busy.dead, ", ")),
                   health::overload_remedy("edge")};
  }
  if (reach.tried > 0 && reach.dead.empty() && port == edge::EdgeService{}.port) {
    const auto more = short_address_remedy(domain, routers);
    verdict.remedy += (verdict.remedy.empty() || more.empty() ? "" : "; ") + more;
  }
  return verdict;
}

Verdict path_to_url(const std::string& text, const std::string& data) {
  const auto url = http::PublicUrl::parse(text);
  if (!url) {
    return {Status::skipped, {}};
  }
  const auto& [host, port] = url.value();
  const auto page = url.value().text() + "/";
  const auto probe = page_probe(page);
  auto reach = try_each_address({host, port}, probe, {});
  if (reach.dead.empty()) {
    return verdict_on_path(reach, host);
  }
  if (const auto refused = fetch_at(page, reach.dead.front(), router_patience);
      !refused && refused.error().code == ErrorCode::quota_exceeded) {
    return {Status::warning,
            "the service refuses phones, because the account is suspended or has used up its quota",
            "`hearth account usage` says which, and only the operator can lift either"};
  }
  // Only a failure is worth the download of the node list.
  if (const auto known = newest_list_at(data, "")) {
    const auto routers = router_addresses(known.value().nodes.list);
    reach = routers.empty() ? reach : try_each_address({host, port}, probe, routers);
  }
  return verdict_on_path(reach, host);
}

std::optional<Verdict> path_to_home(const Json& status, const std::string& data) {
  if (!http::PublicUrl::parse(text_at(status, "url")) || text_at(status, "state") != "ready" ||
      text_at(status, "mode") != "edge") {
    return std::nullopt;
  }
  return path_to_url(text_at(status, "url"), data);
}

}  // namespace hearth::cli::doctor
