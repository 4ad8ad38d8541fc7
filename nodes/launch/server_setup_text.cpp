#include "nodes/launch/server_setup_text.hpp"

#include "messages/edge/tunnel.hpp"
#include "nodes/cluster/admin/edge_domain.hpp"
#include "nodes/common/link/local_subnets.hpp"
#include "nodes/common/support/network/public_address.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>

namespace hearth::cli {
namespace {

std::set<std::string> address_records(const std::string& name,
                                      const std::vector<std::string>& hosts) {
  std::set<std::string> records;
  for (const auto& host : hosts) {
    const auto addresses = published_addresses(host);
    for (const auto& address : addresses) {
      records.insert(dns_record(name, address));
    }
    if (addresses.empty()) {
      records.insert(fmt::format("{}.  A  (the address of {})", name, host));
    }
  }
  return records;
}

std::string way_to_edge_text(const ServerEdge& edge) {
  const auto& [domain, port] = edge.service;
  if (!edge.proxies.empty() || is_loopback(edge.bound())) {
    return fmt::format(
        "Let the proxy on port {} pass {}, the names below it and {}* to {}, by TLS server name "
        "and {}.\n",
        port, domain, edge::tunnel_label, to_text(edge.bound()),
        edge.proxies.empty() ? "without the PROXY protocol, or name it with --trusted-proxy"
                             : "with the PROXY protocol");
  }
  return edge.bound().port == port
             ? ""
             : fmt::format("The edge listens on port {}: forward port {} to it.\n",
                           edge.bound().port, port);
}

std::string short_address_text(const ServerEdge& edge) {
  const auto site = edge.site_bound();
  std::string remedy;
  if (site && site->port == ServerEdge::http_port && !is_loopback(*site)) {
    remedy = "open it too";
  } else if (site) {
    remedy = "let it lead to " + to_text(*site);
  } else if (edge.is_http_port_forbidden) {
    remedy =
        "this user may not listen there, so run `sudo sysctl "
        "net.ipv4.ip_unprivileged_port_start=80` and restart";
  } else if (edge.proxies.empty() && !is_loopback(edge.bound()) && edge.site_listen.empty() &&
             !edge.is_http_port_taken) {
    remedy =
        fmt::format("forward it to port {} too, or give `--site-listen 80`", edge.bound().port);
  } else {
    remedy = fmt::format(
        "this server does not listen there. Restart it with `--site-listen 80` if that port is "
        "free, or with `--site-listen 127.0.0.1:24379` and let the web server on port 80 pass {} "
        "there",
        edge.service.domain);
  }
  return fmt::format("Short addresses, such as {}/NAME, need TCP port 80: {}.\n",
                     edge.service.domain, remedy);
}

}  // namespace

std::string ports_text(const ServerEntry& self) {
  using Port = ServerEntry::Port;
  auto text =
      fmt::format("Open these TCP ports in the firewall: {}, {}, {}\n", self.port(Port::control),
                  self.port(Port::data), self.port(Port::directory));
  const auto& host = self.address.host;
  const bool is_name = !numeric_address(self.address);
  const auto own = address_behind_router();
  if (!own || is_loopback(self.address) || (!is_name && !may_be_own_router(host))) {
    return text;
  }
  return text + fmt::format(
                    "If a router is in front of this machine, forward each port to {}. Without NAT "
                    "loopback\nin that router, other computers in this network need {}.\n",
                    own->address(),
                    is_name ? fmt::format("the line `{} {}` in /etc/hosts", own->address(), host)
                            : "a DNS name as --public, which they can enter in /etc/hosts");
}

std::vector<std::string> dns_records(const std::string& domain,
                                     const std::vector<std::string>& hosts) {
  std::vector<std::string> records;
  for (const auto& name : {"*." + domain, domain}) {
    // A name can have only one CNAME, and the top of a zone none at all.
    const bool may_be_alias = hosts.size() == 1 && std::ranges::count(name, '.') > 1;
    if (hosts.size() == 1 && hosts.front() == name) {
      continue;
    }
    const auto more =
        may_be_alias ? std::set{dns_record(name, hosts.front())} : address_records(name, hosts);
    records.insert(records.end(), more.begin(), more.end());
  }
  return records;
}

std::string edge_text(const ServerEdge& edge, const std::vector<std::string>& hosts) {
  const auto& [domain, port] = edge.service;
  const auto records = dns_records(domain, hosts);
  auto text = fmt::format(
      "\nBrowsers reach homes through the edge on TCP port {}: open it too, and create these DNS "
      "records{}:\n\n    {}\n\n",
      port, hosts.size() == 1 ? "" : " in place of a CNAME", fmt::join(records, "\n    "));
  if (hosts.size() > 1) {
    text += "Give every server the same --domain. A browser then tries another when one is lost.\n";
  } else if (records.back().starts_with(domain + ".  CNAME")) {
    text +=
        fmt::format("If {} can have no CNAME, give it the address of {}.\n", domain, hosts.front());
  }
  text += way_to_edge_text(edge);
  if (port != edge::EdgeService{}.port) {
    text += "Public CAs validate on port 443 only: forward that port to the edge as well.\n";
  }
  const auto* certificate =
      hosts.size() > 1 ? "With several servers, the site needs a certificate of yours "
                         "(docs/operating/edge.md#https-for-the-site).\n"
                       : "Once the records exist, the site gets its certificate, by default from "
                         "Let's Encrypt, whose terms you thereby accept.\n";
  return text + short_address_text(edge) + certificate +
         "A home's owner then runs `hearth https on`.\n";
}

}  // namespace hearth::cli
