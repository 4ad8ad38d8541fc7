#include "nodes/launch/role_settings.hpp"

#include "messages/base/check.hpp"
#include "nodes/cluster/admin/edge_domain.hpp"
#include "nodes/cluster/admin/server_files.hpp"
#include "nodes/cluster/roles/bandwidth_settings.hpp"
#include "nodes/cluster/roles/event_settings.hpp"
#include "nodes/cluster/roles/fleet_settings.hpp"
#include "nodes/cluster/roles/store_settings.hpp"
#include "nodes/cluster/site/site_routes.hpp"
#include "nodes/common/account/own_device.hpp"
#include "nodes/common/account/page_signer.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"
#include "nodes/home/roles/api_login.hpp"

#include <string>
#include <utility>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

Result<std::vector<seal::Endpoint>> endpoints(const Settings& settings, const std::string& name) {
  std::vector<seal::Endpoint> found;
  for (const auto& text : settings.list(name)) {
    auto parsed = parse_endpoint(text);
    if (!parsed) {
      return setting_error(settings, name, parsed.error().detail);
    }
    found.push_back(parsed.value());
  }
  if (found.empty()) {
    return setting_error(settings, name, "at least one HOST:PORT is needed");
  }
  // A listener on [::] takes IPv4 too, so one on 0.0.0.0 would find the port in use.
  for (const auto& [host, port] : std::vector(found)) {
    if (host == "::" && port != 0) {
      std::erase(found, seal::Endpoint{"0.0.0.0", port});
    }
  }
  return found;
}

/// What directories, super-peers and edges have in common.
Result<NodeOptions> server_options(const Settings& settings) {
  auto options = server_node_options(settings);
  const auto events = options ? event_options(settings) : options.error();
  if (!events) {
    return events.error();
  }
  options.value().events = events.value();
  return options;
}

Schema edge_schema() {
  auto schema = common_schema("edge", "24384");
  schema.push_back(store_setting());
  schema.push_back({"edge", "listen", "listen", true, {"[::]:24375"}, "HOST:PORT for browsers"});
  schema.push_back({"edge",
                    "permit",
                    "permit",
                    false,
                    {""},
                    "File from `hearth cluster permit-edge`; default: `permit` in its data folder",
                    /*is_path=*/true});
  schema.push_back({"edge",
                    "trusted_proxies",
                    "trusted-proxy",
                    true,
                    {},
                    "Address or CIDR range of a proxy that sends the PROXY protocol"});
  add_fleet_settings(schema, "edge");
  add_event_settings(schema);
  schema.push_back({"site",
                    "listen",
                    "site-listen",
                    true,
                    {},
                    "Further HOST:PORT, such as [::]:80, that expects no PROXY header"});
  schema.push_back({"site",
                    "certificate",
                    "site-certificate",
                    false,
                    {""},
                    "PEM chain for HTTPS on the bare domain",
                    /*is_path=*/true});
  schema.push_back({"site",
                    "key",
                    "site-key",
                    false,
                    {""},
                    "Its key, if that is in another file",
                    /*is_path=*/true});
  schema.push_back({"site",
                    "acme_thumbprint",
                    "site-acme-thumbprint",
                    false,
                    {""},
                    "Of the ACME account that may get certificates for the bare domain"});
  schema.push_back(
      {"site",
       "acme",
       "site-acme",
       false,
       {"auto"},
       "Get the site's certificate from a CA: on, off, or auto for `hearth serve` only"});
  return schema;
}

}  // namespace

const std::vector<std::string>& role_names() {
  static const std::vector<std::string> names{"directory", "super-peer", "edge", "home", "gateway"};
  return names;
}

Schema schema_of(const std::string& role) {
  if (role == "directory") {
    auto schema = common_schema(role, "24382");
    schema.push_back(store_setting());
    schema.push_back({"directory",
                      "listen",
                      "listen",
                      true,
                      {"[::]:24374"},
                      "HOST:PORT for other nodes and devices"});
    add_fleet_settings(schema, role);
    add_event_settings(schema);
    return schema;
  }
  if (role == "super-peer") {
    auto schema = common_schema(role, "24381");
    schema.push_back(store_setting());
    schema.push_back({"super-peer",
                      "listen",
                      "listen",
                      true,
                      {"[::]:24372"},
                      "HOST:PORT of control connections"});
    schema.push_back({"super-peer",
                      "data_listen",
                      "data-listen",
                      true,
                      {"[::]:24373"},
                      "HOST:PORT of data connections"});
    add_bandwidth_settings(schema);
    add_fleet_settings(schema, role);
    add_event_settings(schema);
    return schema;
  }
  if (role == "edge") {
    return edge_schema();
  }
  if (role == "home") {
    return home_schema();
  }
  HEARTH_CHECK(role == "gateway");
  auto schema = common_schema(role, "24383");
  schema.push_back(
      {"gateway", "http", "http", false, {"127.0.0.1:24371"}, "HOST:PORT of its API and page"});
  schema.push_back(
      {"gateway", "http_hosts", "http-host", true, {}, "Further HOST[:PORT] of its API and page"});
  schema.push_back({"gateway",
                    "token_file",
                    "token-file",
                    false,
                    {""},
                    "File with the token that opens the API; default: `token` in its data folder",
                    /*is_path=*/true});
  schema.push_back({"gateway",
                    "manager",
                    "manager",
                    false,
                    {""},
                    "Folder of the device that signs what its page changes; default: that of this "
                    "user's commands, and none where the page is served to a network",
                    /*is_path=*/true});
  add_gateway_direct_setting(schema);
  add_lan_settings(schema, role);
  return schema;
}

ConfigSources sources_of(const std::string& role) {
  auto sources = config_sources_of(role);
  for (const auto& other : role_names()) {
    if (other != role) {
      sources.foreign_sections.push_back(other);
    }
  }
  if (role == "home" || role == "gateway") {
    sources.foreign_sections.emplace_back("events");
    sources.foreign_sections.emplace_back("store");
  }
  if (role != "edge") {
    sources.foreign_sections.emplace_back("site");
  }
  return sources;
}

Result<Settings> load_role_settings(const std::string& role, const ConfigSources& sources) {
  const auto schema = schema_of(role);
  HEARTH_TRY_VALUE(settings, load_settings(schema, sources));
  HEARTH_TRY_VALUE(layered, with_joined_settings(schema, settings));
  return role == "home" ? with_app_settings(layered) : layered;
}

Result<DirectoryOptions> directory_options(const Settings& settings) {
  DirectoryOptions options;
  auto node = server_options(settings);
  auto listen = endpoints(settings, "directory.listen");
  if (!node || !listen) {
    return node ? listen.error() : node.error();
  }
  options.node = node.value();
  options.listen = listen.value();
  const auto admission = admission_options(settings);
  if (!admission) {
    return admission.error();
  }
  options.admission = admission.value();
  return options;
}

Result<SuperPeerOptions> super_peer_options(const Settings& settings) {
  SuperPeerOptions options;
  auto node = server_options(settings);
  auto listen = endpoints(settings, "super-peer.listen");
  auto data_listen = endpoints(settings, "super-peer.data_listen");
  if (!node || !listen || !data_listen) {
    return !node ? node.error() : !listen ? listen.error() : data_listen.error();
  }
  options.node = node.value();
  options.listen = listen.value();
  options.data_listen = data_listen.value();
  const auto member = super_peer_member_options(settings, options.listen.front().port,
                                                options.data_listen.front().port);
  const auto shares = member ? share_limits(settings) : member.error();
  const auto homes = shares ? max_homes(settings) : shares.error();
  if (!homes) {
    return homes.error();
  }
  options.max_homes = homes.value();
  options.member = member.value();
  options.shares = shares.value();
  return options;
}

Result<EdgeOptions> edge_options(const Settings& settings) {
  auto node = server_options(settings);
  auto listen = endpoints(settings, "edge.listen");
  if (!node || !listen) {
    return node ? listen.error() : node.error();
  }
  auto member = edge_member_options(settings);
  if (!member) {
    return member.error();
  }
  const auto thumbprint = settings.text("site.acme_thumbprint");
  if (!thumbprint.empty() && (thumbprint.size() != 43 || !site::is_acme_token(thumbprint))) {
    return setting_error(settings, "site.acme_thumbprint",
                         "give the 43 characters after the dot of an HTTP-01 answer");
  }
  const auto acme = settings.text("site.acme");
  if (acme != "auto" && acme != "on" && acme != "off") {
    return setting_error(settings, "site.acme", "give on, off or auto");
  }
  const auto proxies = parse_trusted_proxies(settings.list("edge.trusted_proxies"));
  if (!proxies) {
    return setting_error(settings, "edge.trusted_proxies", proxies.error().detail);
  }
  const auto site_listen = settings.list("site.listen").empty()
                               ? std::vector<seal::Endpoint>()
                               : endpoints(settings, "site.listen");
  if (!site_listen) {
    return site_listen.error();
  }
  const fs::path given = settings.text("edge.permit");
  const auto permit = given.empty() ? node.value().data / edge_permit_file : given;
  member.value().permit = permit;
  return EdgeOptions{node.value(),
                     listen.value(),
                     permit,
                     settings.text("site.certificate"),
                     settings.text("site.key"),
                     member.value(),
                     thumbprint,
                     proxies.value(),
                     site_listen.value(),
                     acme == "on" || (acme == "auto" && exports::server_above(node.value().data))};
}

Result<GatewayOptions> gateway_options(const Settings& settings) {
  GatewayOptions options;
  auto node = node_options(settings);
  auto http = http_endpoint(settings, "gateway.http");
  if (!node || !http) {
    return node ? http.error() : node.error();
  }
  options.node = node.value();
  options.http = http.value();
  auto hosts = host_aliases(settings, "gateway.http_hosts");
  if (!hosts) {
    return hosts.error();
  }
  options.http_hosts = std::move(hosts.value());
  const auto lan = lan_options(settings, "gateway");
  if (!lan) {
    return lan.error();
  }
  options.lan = lan.value();
  const auto is_direct = is_gateway_direct(settings);
  if (!is_direct) {
    return is_direct.error();
  }
  options.is_direct = is_direct.value();
  const auto token_file = settings.text("gateway.token_file");
  options.token_file = token_file.empty() ? options.node.data / "token" : fs::path(token_file);
  const bool is_local = is_local_page(options.http, options.http_hosts);
  // Whoever has the token changes the account with it, and in a network it travels in the clear.
  if (const auto manager = settings.text("gateway.manager"); !manager.empty() || is_local) {
    options.signer = account::signer_in(
        {manager, options.node.cluster.string(), options.node.node_list.string()});
  }
  return options;
}

logs::Options log_options(const std::string& role, const Settings& settings) {
  return {settings.text("log.level"), settings.text("log.format"), role,
          settings.text("node.region")};
}

Result<void> check_settings(const std::string& role, const Settings& settings) {
  if (auto logs_fit = logs::check(log_options(role, settings)); !logs_fit) {
    return logs_fit;
  }
  const auto outcome = [](const auto& options) {
    return options ? Result<void>() : Result<void>(options.error());
  };
  if (role == "directory") {
    return outcome(directory_options(settings));
  }
  if (role == "super-peer") {
    return outcome(super_peer_options(settings));
  }
  if (role == "edge") {
    return outcome(edge_options(settings));
  }
  return role == "home" ? outcome(home_options(settings)) : outcome(gateway_options(settings));
}

}  // namespace hearth::cli
