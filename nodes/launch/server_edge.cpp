#include "nodes/launch/server_edge.hpp"

#include "nodes/cluster/admin/edge_domain.hpp"
#include "nodes/common/link/socket.hpp"
#include "nodes/common/process/node_options.hpp"
#include "nodes/common/support/endpoint_text.hpp"
#include "nodes/common/support/files.hpp"
#include "nodes/common/support/toml_file.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

constexpr const char* edge_settings_file = "edge.toml";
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

Result<ServerEdge> remembered_edge(const fs::path& path) {
  if (!is_there(path)) {
    return ServerEdge{};
  }
  const auto table = read_toml_file(path, edge_settings_bytes_max);
  const auto checked = table ? check_toml_keys(path, table.value(),
                                               {{"domain", toml::node_type::string},
                                                {"listen", toml::node_type::string}})
                             : table.error();
  if (!checked) {
    return checked.error();
  }
  const auto service = parse_edge_domain(table.value()["domain"].value_or(std::string()));
  const auto listen = service ? parse_edge_listen(table.value()["listen"].value_or(std::string()))
                              : service.error();
  if (!listen) {
    return Error{listen.error().code, fmt::format("{}: {}", path.string(), listen.error().detail)};
  }
  return ServerEdge{service.value(), listen.value()};
}

Result<ServerEdge> edge_named_by(const ServeFlags& flags) {
  auto remembered = remembered_edge(fs::path(flags.data) / edge_settings_file);
  if (!flags.domain) {
    return remembered;
  }
  if (*flags.domain == "off") {
    return ServerEdge{};
  }
  const auto before = remembered ? remembered.value() : ServerEdge{};
  const auto service = parse_edge_domain(*flags.domain, before.service.port);
  return service ? Result(ServerEdge{service.value(), before.listen}) : service.error();
}

/// A name can have only one CNAME, so several servers need their addresses.
std::set<std::string> wildcard_records(const std::string& domain,
                                       const std::vector<std::string>& hosts) {
  if (hosts.size() == 1) {
    return {wildcard_record(domain, hosts.front())};
  }
  std::set<std::string> records;
  for (const auto& host : hosts) {
    const auto addresses = look_up({host, 1});
    for (const auto& address : addresses) {
      records.insert(wildcard_record(domain, numeric_endpoint(address).host));
    }
    if (addresses.empty()) {
      records.insert(fmt::format("*.{}.  A  (the address of {})", domain, host));
    }
  }
  return records;
}

}  // namespace

Result<ServerEdge> ServerEdge::choose(const ServeFlags& flags) {
  auto chosen = edge_named_by(flags);
  if (!chosen || (flags.edge_port == 0 && flags.edge_listen.empty())) {
    return chosen;
  }
  auto& edge = chosen.value();
  if (!edge.is_on()) {
    return Error{ErrorCode::value_invalid,
                 "--edge-port and --edge-listen are for a server with an edge: give --domain too"};
  }
  const auto listen = parse_edge_listen(flags.edge_listen);
  if (!listen) {
    return listen.error();
  }
  edge.service.port = flags.edge_port == 0 ? edge.service.port : flags.edge_port;
  edge.listen = listen.value() ? listen.value() : edge.listen;
  return chosen;
}

seal::Endpoint ServerEdge::bound() const {
  return listen.value_or(seal::Endpoint{"::", service.port});
}

Result<void> ServerEdge::check_port() const {
  if (!is_on()) {
    return {};
  }
  const auto listener = listen_on(bound().host, bound().port);
  if (listener) {
    return {};
  }
  const auto code = listener.error().code;
  const auto* remedy =
      code == ErrorCode::in_use ? "stop the program that has the port, or "
      : code == ErrorCode::not_readable
          ? "let every user open it with `sudo sysctl net.ipv4.ip_unprivileged_port_start=443`, or "
            "move this server to hearth-server.service, which has the capability "
            "CAP_NET_BIND_SERVICE (docs/operating/servers.md), or "
          : "";
  return Error{code, fmt::format("the edge {}; {}choose another place with --edge-listen or "
                                 "--edge-port",
                                 listener.error().detail, remedy)};
}

Result<void> ServerEdge::prepare(const fs::path& server) const {
  if (!is_on()) {
    return {};
  }
  const auto keys = init_node_folder(server / "edge", "edge");
  return keys ? issue_edge_permit(server / "directory", keys.value().id, service,
                                  server / "edge" / edge_permit_file)
              : keys.error();
}

Result<void> ServerEdge::remember(const fs::path& server) const {
  if (is_on()) {
    return write_file(server / edge_settings_file,
                      fmt::format("domain = \"{}:{}\"\nlisten = \"{}\"\n", service.domain,
                                  service.port, listen ? to_text(*listen) : ""),
                      0644);
  }
  std::error_code error;
  fs::remove(server / edge_settings_file, error);
  if (!error) {
    fs::remove_all(server / "edge", error);
  }
  return error ? file_error(error.value(), server / "edge", "remove") : Result<void>();
}

std::string ServerEdge::instructions(const std::vector<std::string>& hosts) const {
  auto text = fmt::format(
      "\nBrowsers reach homes through the edge on TCP port {}: open it too, and create {}:\n\n    "
      "{}\n\n",
      service.port, hosts.size() == 1 ? "this DNS record" : "these DNS records in place of a CNAME",
      fmt::join(wildcard_records(service.domain, hosts), "\n    "));
  if (hosts.size() > 1) {
    text += "Give every server the same --domain. A browser then tries another when one is lost.\n";
  }
  if (bound().port != service.port) {
    text += fmt::format("The edge listens on port {}: forward port {} to it.\n", bound().port,
                        service.port);
  }
  if (service.port != edge::EdgeService{}.port) {
    text += "Public CAs validate on port 443 only: forward that port to the edge as well.\n";
  }
  return text + "A home's owner then runs `hearth https on`.\n";
}

}  // namespace hearth::cli
