#include "nodes/common/client/connection.hpp"

#include "messages/base/user_folders.hpp"
#include "nodes/common/client/api_client.hpp"
#include "nodes/common/support/config/toml_file.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "nodes/common/support/network/runtime_socket.hpp"
#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>
#include <optional>
#include <toml++/toml.h>
#include <utility>
#include <vector>

namespace hearth::cli {

namespace {

constexpr std::size_t file_bytes_max = 1U << 20U;

Result<std::string> read_token(const std::filesystem::path& path) {
  if (path.empty()) {
    return Error{ErrorCode::value_invalid, "`token_file` is empty: name a file, or leave it out"};
  }
  auto token = read_trimmed_file(path, file_bytes_max);
  if (token && token.value().empty()) {
    return Error{ErrorCode::value_invalid, path.string() + " holds no token"};
  }
  return token;
}

Result<Connection> from_ready_file(const std::filesystem::path& path) {
  const auto text = read_json_text(path, file_bytes_max);
  if (!text) {
    return text.error();
  }
  const auto json = input::json_or_null<Json>(text.value());
  Connection connection{text_at(json, "gateway"), text_at(json, "token")};
  if (connection.gateway.empty()) {
    return Error{ErrorCode::value_invalid, path.string() + " is no ready file"};
  }
  return connection;
}

Result<Connection> from_home_folder(const std::filesystem::path& data) {
  const auto role = role_of_folder(data);
  if (!role && role.error().code != ErrorCode::not_found) {
    return role.error();
  }
  if (!role || role.value() != "home") {
    return Error{ErrorCode::not_found,
                 data.string() + " is not the data folder of a home: `hearth home` prints that"};
  }
  // A home that was killed has left its file behind, and another program may have its port now.
  if (!is_in_use(data)) {
    return Error{ErrorCode::unreachable,
                 fmt::format("the home in {0} is not running: start it with `hearth home --data "
                             "{0}`",
                             data.string())};
  }
  auto found = from_ready_file(data / "api");
  if (!found && found.error().code == ErrorCode::not_found) {
    return Error{ErrorCode::unreachable,
                 fmt::format("the home in {} has not written its address: wait until it has "
                             "started, or name it with --to if its disk is full",
                             data.string())};
  }
  return found;
}

/// Empty where no context is wanted and none is said to be current.
Result<std::optional<Connection>> from_context(const std::string& wanted,
                                               const Environment& environment) {
  using Type = toml::node_type;
  const auto path = user_folder(UserFolder::config, environment) / "client.toml";
  const auto read = read_toml_file(path, file_bytes_max);
  if (!read) {
    const bool none = wanted.empty() && read.error().code == ErrorCode::not_found;
    return none ? Result(std::optional<Connection>{}) : read.error();
  }
  const auto& file = read.value();
  const TomlKeys file_keys{{"context", Type::string}, {"contexts", Type::table}};
  if (auto checked = check_toml_keys(path, file, file_keys); !checked) {
    return checked.error();
  }
  const auto name = wanted.empty() ? file["context"].value_or(std::string{}) : wanted;
  if (name.empty()) {
    return std::optional<Connection>{};
  }
  const auto context = file["contexts"][name];
  Connection connection{context["to"].value_or(std::string{}), ""};
  if (connection.gateway.empty()) {
    return Error{ErrorCode::value_invalid,
                 path.string() + " has no context \"" + name + "\" with a \"to\""};
  }
  const TomlKeys context_keys{{"to", Type::string}, {"token_file", Type::string}};
  if (auto checked = check_toml_keys(path, *context.node(), context_keys); !checked) {
    return checked.error();
  }
  if (const auto token_file = context["token_file"].value<std::string>()) {
    auto token = read_token(expand_home(*token_file, environment));
    if (!token) {
      return token.error();
    }
    connection.token = std::move(token.value());
  }
  return std::optional(std::move(connection));
}

/// The APIs of this user's gateways or homes that run on this machine.
Result<std::vector<Connection>> running_apis(const std::string& role,
                                             const Environment& environment) {
  const auto folder = runtime_folder(environment("XDG_RUNTIME_DIR"));
  const auto told = ask_runtime_sockets(role == "home" ? folder / "household" : folder);
  if (!told) {
    return told.error();
  }
  std::vector<Connection> found;
  for (const auto& text : told.value()) {
    const auto json = input::json_or_null<Json>(text);
    if (text_at(json, "role") == role && !text_at(json, "url").empty()) {
      found.push_back({text_at(json, "url"), text_at(json, "token"),
                       role == "home" && !text_at(json, "cluster").empty()});
    }
  }
  return found;
}

Result<Connection> the_running_one(const ConnectionOptions& options,
                                   const Environment& environment) {
  if (options.prefers_home) {
    if (const auto homes = running_apis("home", environment); homes && homes.value().size() == 1) {
      return homes.value().front();
    }
  }
  auto found = running_apis("gateway", environment);
  const bool has_no_gateway = found && found.value().empty();
  if (has_no_gateway) {
    found = running_apis("home", environment);
  }
  if (!found) {
    return found.error();
  }
  const auto& apis = found.value();
  if (apis.empty()) {
    return Error{ErrorCode::unreachable,
                 "no gateway or home of yours runs here, and none is named: start "
                 "`hearth gateway`, `hearth home` or `hearth up`, give --to or --ready-file, or "
                 "set HEARTH_TO"};
  }
  if (apis.size() > 1) {
    std::string urls;
    for (const auto& api : apis) {
      urls += (urls.empty() ? "" : ", ") + api.gateway;
    }
    return has_no_gateway ? Error{ErrorCode::unreachable,
                                  "no gateway of yours runs here, but several homes do; name one "
                                  "with --data, or with --to: " +
                                      urls}
                          : Error{ErrorCode::value_invalid,
                                  "several gateways run here, name one with --to: " + urls};
  }
  return apis.front();
}

Result<Connection> find_gateway(const ConnectionOptions& options, const Environment& environment) {
  if (!options.data.empty()) {
    return from_home_folder(options.data);
  }
  if (!options.to.empty()) {
    return Connection{options.to, ""};
  }
  if (!options.ready_file.empty()) {
    return from_ready_file(options.ready_file);
  }
  if (const auto to = environment("HEARTH_TO"); !to.empty() && options.context.empty()) {
    return Connection{to, ""};
  }
  auto context = from_context(options.context, environment);
  if (!context) {
    return context.error();
  }
  return context.value() ? Result(std::move(*context.value()))
                         : the_running_one(options, environment);
}

/// Of --token-file, else HEARTH_TOKEN, else of the running gateway of that URL: empty if none is.
Result<std::string> find_token(const std::string& gateway, const ConnectionOptions& options,
                               const Environment& environment) {
  if (!options.token_file.empty()) {
    return read_token(options.token_file);
  }
  if (auto token = environment("HEARTH_TOKEN"); !token.empty()) {
    return token;
  }
  for (const auto* role : {"gateway", "home"}) {
    const auto running = running_apis(role, environment);
    for (const auto& api : running ? running.value() : std::vector<Connection>()) {
      if (api.gateway == gateway) {
        return api.token;
      }
    }
  }
  return std::string{};
}

}  // namespace

Result<Connection> find_connection(const ConnectionOptions& options,
                                   const Environment& environment) {
  auto found = find_gateway(options, environment);
  if (!found) {
    return found;
  }
  auto& connection = found.value();
  while (connection.gateway.ends_with('/')) {
    connection.gateway.pop_back();
  }
  if (!connection.gateway.starts_with("http://") && !connection.gateway.starts_with("https://")) {
    return Error{ErrorCode::value_invalid, "a gateway is named by URL, like http://HOST:PORT"};
  }
  if (connection.token.empty() || !options.token_file.empty()) {
    auto token = find_token(connection.gateway, options, environment);
    if (!token) {
      return token.error();
    }
    connection.token = std::move(token.value());
  }
  return found;
}

}  // namespace hearth::cli
