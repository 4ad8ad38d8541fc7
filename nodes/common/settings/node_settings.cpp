#include "nodes/common/settings/node_settings.hpp"

#include "messages/base/user_folders.hpp"
#include "nodes/common/account/own_device.hpp"
#include "nodes/common/http/host_check.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/common/support/network/address.hpp"
#include "nodes/common/support/text/endpoint_text.hpp"

#include <fmt/format.h>
#include <unistd.h>
#include <utility>

namespace hearth::cli {
namespace {

namespace fs = std::filesystem;

Result<seal::Endpoint> endpoint(const Settings& settings, const std::string& name) {
  auto parsed = parse_endpoint(settings.text(name));
  return parsed ? parsed : setting_error(settings, name, parsed.error().detail);
}

/// People try homes and gateways of their own with the cluster of their `hearth up`.
std::string cluster_file(const std::string& role, const char* file) {
  const bool is_of_people = role == "home" || role == "gateway";
  return is_of_people ? account::place_of({}, file).string() : std::string("/etc/hearth/") + file;
}

}  // namespace

std::string default_data(const std::string& role) {
  return ((::geteuid() == 0 ? "/var/lib/hearth" : user_folder(UserFolder::data)) / role).string();
}

Schema common_schema(const std::string& role, const std::string& admin_port) {
  return {
      {"node",
       "data",
       "data",
       false,
       {default_data(role)},
       "Folder of its keys and its log",
       /*is_path=*/true},
      {"node",
       "admin",
       "admin",
       false,
       {"127.0.0.1:" + admin_port},
       "HOST:PORT of /healthz, /readyz and /metrics"},
      {"node", "admin_hosts", "admin-host", true, {}, "Further HOST[:PORT] of the admin port"},
      {"node",
       "cluster",
       "cluster",
       false,
       {cluster_file(role, "cluster.toml")},
       "File with the cluster's name and root keys",
       /*is_path=*/true},
      {"node",
       "node_list",
       "node-list",
       false,
       {cluster_file(role, "node_list")},
       "Signed list of the cluster's nodes",
       /*is_path=*/true},
      {"node", "region", "region", false, {""}, "Name of its region"},
      {"log", "level", "log-level", false, {"info"}, "debug, info, warning, error or off"},
      {"log",
       "format",
       "log-format",
       false,
       {"auto"},
       "logfmt, json, or auto: logfmt on a terminal"},
  };
}

Error setting_error(const Settings& settings, const std::string& name, std::string_view why) {
  return {ErrorCode::value_invalid, fmt::format("{}: {}: {}", settings.origin(name), name, why)};
}

Result<seal::Endpoint> http_endpoint(const Settings& settings, const std::string& name) {
  auto parsed = endpoint(settings, name);
  if (!parsed || !is_wildcard(parsed.value().host)) {
    return parsed;
  }
  const auto* hint = name == "home.http" ? ", or let phones and other computers in your network "
                                           "in with --lan auto"
                                         : "";
  return setting_error(settings, name, std::string(why_no_wildcard) + hint);
}

Result<std::vector<std::string>> host_aliases(const Settings& settings, const std::string& name) {
  std::vector<std::string> aliases;
  for (const auto& text : settings.list(name)) {
    auto alias = http::parse_host_alias(text);
    if (!alias) {
      return setting_error(
          settings, name,
          fmt::format("'{}' is not HOST or HOST:PORT, such as nas.example or localhost:8080",
                      text));
    }
    aliases.push_back(std::move(*alias));
  }
  return aliases;
}

Result<NodeOptions> node_options(const Settings& settings) {
  NodeOptions options;
  HEARTH_TRY_VALUE(admin, http_endpoint(settings, "node.admin"));
  options.admin = admin;
  HEARTH_TRY_VALUE(hosts, host_aliases(settings, "node.admin_hosts"));
  options.admin_hosts = std::move(hosts);
  options.region = settings.text("node.region");
  if (!options.region.empty() && !seal::is_region(options.region)) {
    return setting_error(settings, "node.region", "1 to 16 of a-z, 0-9 and '-'");
  }
  auto data = absolute_path(settings.text("node.data"));
  if (!data) {
    return setting_error(settings, "node.data", data.error().detail);
  }
  options.data = std::move(data.value());
  const auto file_of = [&](const char* key, const char* name) {
    const bool is_joined =
        settings.origin(key) == "default" && is_there(options.data / joined_file);
    return is_joined ? options.data / name : fs::path(settings.text(key));
  };
  options.cluster = file_of("node.cluster", "cluster.toml");
  options.node_list = file_of("node.node_list", "node_list");
  return options;
}

Result<Settings> with_joined_settings(const Schema& schema, const Settings& settings) {
  const auto joined = std::filesystem::path(settings.text("node.data")) / joined_file;
  if (!is_there(joined)) {
    return settings;
  }
  HEARTH_TRY_VALUE(remembered, load_settings(schema, {{joined}, {}, {}, {}}));
  auto values = settings.all();
  for (auto& [name, value] : values) {
    value = value.origin == "default" ? remembered.all().at(name) : value;
  }
  return Settings(std::move(values));
}

}  // namespace hearth::cli
