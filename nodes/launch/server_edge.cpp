#include "nodes/launch/server_edge.hpp"

#include "messages/base/text.hpp"
#include "nodes/cluster/admin/edge_domain.hpp"
#include "nodes/cluster/roles/edge_role.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/process/node_options.hpp"
#include "nodes/common/support/config/toml_file.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

constexpr const char* edge_settings_file = "edge.toml";
constexpr const char* http_port_taken_file = "edge/port_80_taken";
constexpr std::size_t edge_settings_bytes_max = 4096;

/// Nothing for an empty text.
Result<std::optional<seal::Endpoint>> parse_edge_listen(const std::string& text) {
  if (text.empty()) {
    return std::optional<seal::Endpoint>();
  }
  const bool is_port = text.find_first_not_of("0123456789") == std::string::npos;
  const auto parsed = parse_endpoint(is_port ? "[::]:" + text : text);
  if (!parsed || parsed.value().port == 0 || !numeric_address(parsed.value())) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("the edge cannot listen on '{}': give PORT or IP:PORT", text)};
  }
  return std::optional(parsed.value());
}

/// Takes the values of --site-listen and --trusted-proxy, or those that edge.toml remembers.
Result<void> take_ways_in(ServerEdge& edge, const std::string& site_listen,
                          const std::vector<std::string>& proxies) {
  HEARTH_TRY_VALUE(site, parse_edge_listen(site_listen == "off" ? "" : site_listen));
  const bool has_no_proxy = proxies == std::vector<std::string>{"off"};
  const auto named = has_no_proxy ? std::vector<std::string>() : proxies;
  HEARTH_TRY(parse_trusted_proxies(named));
  if (!site_listen.empty()) {
    edge.site_listen = site ? to_text(*site) : site_listen;
  }
  edge.proxies = proxies.empty() ? edge.proxies : named;
  return {};
}

Result<ServerEdge> edge_of_settings(const toml::table& table) {
  const auto text = [&table](const char* key) { return table[key].value_or(std::string()); };
  HEARTH_TRY_VALUE(service, parse_edge_domain(text("domain")));
  HEARTH_TRY_VALUE(listen, parse_edge_listen(text("listen")));
  ServerEdge edge{service, listen};
  HEARTH_TRY(take_ways_in(edge, text("site_listen"), split_at_any(text("trusted_proxies"), ", ")));
  return edge;
}

Result<ServerEdge> remembered_edge(const fs::path& path) {
  if (!is_there(path)) {
    return ServerEdge{};
  }
  HEARTH_TRY_VALUE(table, read_toml_file(path, edge_settings_bytes_max));
  HEARTH_TRY(check_toml_keys(path, table,
                             {{"domain", toml::node_type::string},
                              {"listen", toml::node_type::string},
                              {"site_listen", toml::node_type::string},
                              {"trusted_proxies", toml::node_type::string}}));
  auto edge = edge_of_settings(table);
  if (!edge) {
    return Error{edge.error().code, fmt::format("{}: {}", path.string(), edge.error().detail)};
  }
  return edge;
}

Result<ServerEdge> edge_named_by(const ServeFlags& flags) {
  auto remembered = remembered_edge(fs::path(flags.data) / edge_settings_file);
  if (!flags.domain) {
    return remembered;
  }
  if (ascii_lower(*flags.domain) == "off") {
    return ServerEdge{};
  }
  const auto before = remembered ? remembered.value() : ServerEdge{};
  HEARTH_TRY_VALUE(service, parse_edge_domain(*flags.domain, before.service.port));
  return ServerEdge{service, before.listen, before.proxies, before.site_listen};
}

Result<void> try_listening(const seal::Endpoint& endpoint, std::string_view flags) {
  const auto listener = listen_on(endpoint.host, endpoint.port);
  if (listener) {
    return {};
  }
  const auto code = listener.error().code;
  const auto* remedy =
      code == ErrorCode::in_use ? "stop the program that has the port, or "
      : code == ErrorCode::not_readable
          ? "let every user open it with `sudo sysctl net.ipv4.ip_unprivileged_port_start=80`, or "
            "move this server to hearth-server.service, which has the capability "
            "CAP_NET_BIND_SERVICE (docs/operating/servers.md), or "
          : "";
  return Error{code, fmt::format("the edge {}; {}choose another place with {}",
                                 listener.error().detail, remedy, flags)};
}

}  // namespace

Result<ServerEdge> ServerEdge::choose(const ServeFlags& flags) {
  HEARTH_TRY_VALUE(edge, edge_named_by(flags));
  edge.is_http_port_taken = is_there(fs::path(flags.data) / http_port_taken_file);
  if (flags.edge_port == 0 && flags.edge_listen.empty() && flags.site_listen.empty() &&
      flags.proxies.empty()) {
    return std::move(edge);
  }
  if (!edge.is_on()) {
    return Error{ErrorCode::value_invalid,
                 "--edge-port, --edge-listen, --site-listen and --trusted-proxy are for a server "
                 "with an edge: give --domain too"};
  }
  HEARTH_TRY_VALUE(listen, parse_edge_listen(flags.edge_listen));
  HEARTH_TRY(take_ways_in(edge, flags.site_listen, flags.proxies));
  edge.service.port = flags.edge_port == 0 ? edge.service.port : flags.edge_port;
  edge.listen = listen ? listen : edge.listen;
  return std::move(edge);
}

seal::Endpoint ServerEdge::bound() const {
  return listen.value_or(seal::Endpoint{"::", service.port});
}

std::optional<seal::Endpoint> ServerEdge::site_bound() const {
  if (!site_listen.empty()) {
    const auto chosen = parse_endpoint(site_listen);
    return chosen ? std::optional(chosen.value()) : std::nullopt;
  }
  const bool has_the_machine = bound().port == edge::EdgeService{}.port && !is_loopback(bound());
  return has_the_machine && !is_http_port_forbidden && !is_http_port_taken
             ? std::optional(seal::Endpoint{bound().host, http_port})
             : std::nullopt;
}

std::vector<std::string> ServerEdge::listen_flags() const {
  std::vector<std::string> flags{"--listen", to_text(bound())};
  if (const auto site = site_bound()) {
    flags.insert(flags.end(), {"--site-listen", to_text(*site)});
  }
  for (const auto& proxy : proxies) {
    flags.insert(flags.end(), {"--trusted-proxy", proxy});
  }
  return flags;
}

Result<void> ServerEdge::check_ports() {
  if (!is_on()) {
    return {};
  }
  auto free = try_listening(bound(), "--edge-listen or --edge-port");
  const auto site = site_bound();
  if (!free || !site) {
    return free;
  }
  if (site->port == bound().port) {
    return Error{ErrorCode::value_invalid,
                 "--site-listen needs another port than the edge's own, or `off`"};
  }
  free = try_listening(*site, "--site-listen");
  if (free || !site_listen.empty()) {
    return free;
  }
  if (free.error().code == ErrorCode::in_use) {
    is_http_port_taken = true;  // It is remembered, or the edge could be first at a boot.
  } else {
    is_http_port_forbidden = true;
  }
  return {};
}

Result<void> ServerEdge::prepare(const fs::path& server) const {
  if (!is_on()) {
    return {};
  }
  HEARTH_TRY_VALUE(keys, init_node_folder(server / "edge", "edge"));
  return issue_edge_permit(server / "directory", keys.id, service,
                           server / "edge" / edge_permit_file);
}

Result<void> ServerEdge::remember(const fs::path& server) const {
  if (is_on()) {
    auto text = fmt::format("domain = \"{}:{}\"\nlisten = \"{}\"\n", service.domain, service.port,
                            listen ? to_text(*listen) : "");
    if (!site_listen.empty()) {
      text += fmt::format("site_listen = \"{}\"\n", site_listen);
    }
    if (!proxies.empty()) {
      text += fmt::format("trusted_proxies = \"{}\"\n", fmt::join(proxies, ","));
    }
    auto written = write_file(server / edge_settings_file, text, 0644);
    return written && is_http_port_taken
               ? write_file(server / http_port_taken_file, std::string(), 0644)
               : written;
  }
  std::error_code error;
  fs::remove(server / edge_settings_file, error);
  if (!error) {
    fs::remove_all(server / "edge", error);
  }
  return error ? file_error(error.value(), server / "edge", "remove") : Result<void>();
}

}  // namespace hearth::cli
