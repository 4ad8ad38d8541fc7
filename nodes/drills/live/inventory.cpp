#include "nodes/drills/live/inventory.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/user_folders.hpp"
#include "nodes/common/support/config/toml_file.hpp"
#include "nodes/common/support/files/text_file.hpp"
#include "sim/drill/nodes.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <optional>
#include <string_view>
#include <utility>

namespace hearth::drill {
namespace {

namespace fs = std::filesystem;
using Type = toml::node_type;
using Placeholders = std::map<std::string, std::string>;

constexpr std::size_t word_bytes_max = 255;
constexpr std::size_t id_digits_min = 8;
constexpr std::string_view lower_letters = "abcdefghijklmnopqrstuvwxyz";
constexpr std::string_view word_characters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-@:";

Placeholders placeholders_of(const InventoryServer& server, Millis lasts) {
  return {{"name", server.name},
          {"host", server.host},
          {"region", server.region},
          {"unit", server.unit},
          {"seconds", std::to_string(std::chrono::ceil<std::chrono::seconds>(lasts).count())}};
}

bool is_lasting(std::string_view action) {
  return action == "kill" || action == "lose" || action == "pause";
}

struct Filled {
  std::string text;
  std::vector<std::string> names;  ///< Of the placeholders that it had, known or not.
};

/// Only lower-case letters in braces are a placeholder, and a shell's `${name}` is none.
Filled fill(std::string_view argument, const Placeholders& values) {
  Filled filled;
  for (std::size_t at = 0; at < argument.size(); ++at) {
    const bool opens = argument[at] == '{' && (at == 0 || argument[at - 1] != '$');
    const auto end = opens ? argument.find_first_not_of(lower_letters, at + 1) : argument.size();
    if (end >= argument.size() || end == at + 1 || argument[end] != '}') {
      filled.text += argument[at];
      continue;
    }
    const auto& name = filled.names.emplace_back(argument.substr(at + 1, end - at - 1));
    if (const auto found = values.find(name); found != values.end()) {
      filled.text += found->second;
    }
    at = end;
  }
  return filled;
}

/// InventoryReader keeps the first problem and reads on with empty values.
class InventoryReader final {
 public:
  explicit InventoryReader(fs::path file) : file_(std::move(file)) {}

  Result<Inventory> read(const toml::table& root) {
    std::error_code ignored;
    inventory_.folder = fs::absolute(file_, ignored).parent_path();
    check_keys(root, {{"cluster", Type::string},
                      {"probe", Type::table},
                      {"commands", Type::table},
                      {"server", Type::array}});
    inventory_.cluster = text(root, "cluster", "the name that you type before a run");
    if (const auto* probe = root["probe"].as_table()) {
      read_probe(*probe);
    } else {
      refuse(root, "[probe] is missing: it names the gateway of the test account");
    }
    if (const auto* commands = root["commands"].as_table()) {
      read_commands(*commands);
    }
    if (const auto* servers = root["server"].as_array()) {
      read_servers(*servers);
    }
    return problem_ ? Result<Inventory>(*problem_) : std::move(inventory_);
  }

 private:
  void refuse(const toml::node& node, const std::string& why) {
    if (!problem_) {
      problem_ = toml_error(file_, node, mask_controls(why));
    }
  }

  void check_keys(const toml::node& table, const TomlKeys& keys) {
    if (const auto checked = check_toml_keys(file_, table, keys); !checked && !problem_) {
      problem_ = Error{checked.error().code, mask_controls(checked.error().detail)};
    }
  }

  /// `needed_as` says what a required key is for, and is empty for an optional one.
  std::string text(const toml::table& table, const char* key, std::string_view needed_as = {}) {
    auto value = normalize_typed(table[key].value_or(std::string{}));
    if (value.empty() && !needed_as.empty()) {
      refuse(table, fmt::format("`{}` is missing or empty: give {}", key, needed_as));
    }
    return value;
  }

  /// A value that goes into commands.
  std::string word(const toml::table& table, const char* key, std::string_view needed_as = {}) {
    auto value = text(table, key, needed_as);
    if (value.size() > word_bytes_max || value.starts_with('-') ||
        value.find_first_not_of(word_characters) != std::string::npos) {
      refuse(*table.get(key),
             fmt::format("`{}` goes into commands, so it must be at most {} letters, digits and "
                         ". _ - @ : and must not start with a hyphen",
                         key, word_bytes_max));
    }
    return value;
  }

  [[nodiscard]] fs::path path(const toml::table& table, const char* key) const {
    const auto value = table[key].value_or(std::string{});
    return value.empty() ? fs::path{} : inventory_.folder / expand_home(value);
  }

  /// Empty, with a problem, unless `node` is a list of at least one text.
  std::vector<std::string> texts(const toml::node& node, const std::string& otherwise) {
    std::vector<std::string> values;
    const auto* list = node.as_array();
    if (list == nullptr || !list->is_homogeneous(Type::string)) {
      refuse(node, otherwise);
      return values;
    }
    for (const auto& element : *list) {
      values.push_back(element.value_or(std::string{}));
    }
    return values;
  }

  void read_probe(const toml::table& probe) {
    check_keys(probe, {{"gateway", Type::string},
                       {"token_file", Type::string},
                       {"data", Type::string},
                       {"link", Type::string},
                       {"ca_file", Type::string}});
    inventory_.gateway = probe.contains("link")
                             ? text(probe, "gateway")
                             : text(probe, "gateway", "the URL of the test account's gateway");
    if (!inventory_.gateway.empty() && !inventory_.gateway.starts_with("http://") &&
        !inventory_.gateway.starts_with("https://")) {
      refuse(*probe.get("gateway"), "`gateway` must be a URL, such as http://127.0.0.1:24371");
    }
    inventory_.token_file = path(probe, "token_file");
    inventory_.data = path(probe, "data");
    inventory_.link = text(probe, "link");
    if (!inventory_.link.empty() && !inventory_.link.starts_with("https://")) {
      refuse(*probe.get("link"),
             "`link` must be the `media` URL of `hearth link create`, with https");
    }
    if (const auto file = path(probe, "ca_file"); !file.empty()) {
      const auto pem = read_text_file(file, Inventory::file_bytes_max);
      inventory_.trusted_root = pem ? pem.value() : "";
      if (inventory_.trusted_root.find("-----BEGIN CERTIFICATE-----") == std::string::npos) {
        refuse(*probe.get("ca_file"),
               fmt::format("{}: name the CA's PEM file, or leave `ca_file` out if the system "
                           "trusts that CA",
                           pem ? file.string() + " has no PEM certificate" : pem.error().detail));
      }
    }
  }

  void read_commands(const toml::table& commands) {
    TomlKeys keys;
    for (const auto* action :
         {"status", "kill", "lose", "pause", "restart", "end", "survey", "upgrade", "downgrade"}) {
      keys.emplace(action, Type::none);
    }
    check_keys(commands, keys);
    for (const auto& [key, node] : commands) {
      const std::string action(key.str());
      inventory_.commands[action] = read_command(action, node);
      if (is_lasting(action) && !commands.contains("end")) {
        refuse(node, fmt::format("`{}` needs an `end` command that undoes it", action));
      }
    }
  }

  std::vector<std::string> read_command(const std::string& action, const toml::node& node) {
    auto arguments =
        texts(node, fmt::format(R"(`{}` must be a list of arguments, such as ["ssh", "{{host}}", )"
                                R"("..."]: no shell splits it)",
                                action));
    const auto known = placeholders_of({}, Millis{0});
    bool has_seconds = false;
    for (const auto& argument : arguments) {
      if (argument.find('\0') != std::string::npos) {
        refuse(node, "an argument cannot hold a NUL character");
      }
      for (const auto& name : fill(argument, known).names) {
        has_seconds = has_seconds || name == "seconds";
        if (!known.contains(name)) {
          refuse(node, fmt::format("{{{}}} is no placeholder: there are {{name}}, {{host}}, "
                                   "{{region}}, {{unit}} and {{seconds}}",
                                   name));
        }
      }
    }
    const bool lasts = is_lasting(action);
    if (lasts && !has_seconds) {
      refuse(node, fmt::format("`{}` must use {{seconds}}: the server has to end the fault by "
                               "itself after that time, in case the drill dies",
                               action));
    } else if (!lasts && has_seconds) {
      refuse(node, "only `kill`, `lose` and `pause` have {seconds}");
    }
    return arguments;
  }

  void read_servers(const toml::array& servers) {
    if (servers.size() > Inventory::servers_max) {
      refuse(servers, fmt::format("an inventory has at most {} servers", Inventory::servers_max));
      return;
    }
    for (const auto& node : servers) {
      check_keys(node, {{"name", Type::string},
                        {"host", Type::string},
                        {"region", Type::string},
                        {"unit", Type::string},
                        {"roles", Type::none},
                        {"directory_id", Type::string}});
      if (const auto* table = node.as_table()) {
        read_server(*table);
      }
    }
  }

  void read_server(const toml::table& table) {
    InventoryServer server;
    server.host = word(table, "host", "what the commands connect to");
    server.name = word(table, "name");
    server.name = server.name.empty() ? server.host : server.name;
    server.region = word(table, "region", "the region as the drills call it");
    server.unit = word(table, "unit");
    server.unit = server.unit.empty() ? "hearth-server" : server.unit;
    server.roles = read_roles(table, server.unit);
    server.directory_id = text(table, "directory_id");
    if (!server.directory_id.empty() &&
        (server.directory_id.size() < id_digits_min ||
         server.directory_id.find_first_not_of("0123456789abcdef") != std::string::npos)) {
      refuse(*table.get("directory_id"),
             "`directory_id` must be at least 8 digits of the id in `hearth cluster status`");
    }
    for (const auto& other : inventory_.servers) {
      if (other.name == server.name) {
        refuse(table,
               fmt::format("two servers are called {}: give each its own `name`", server.name));
      }
    }
    inventory_.servers.push_back(std::move(server));
  }

  std::vector<std::string> read_roles(const toml::table& table, std::string unit) {
    const std::string wanted =
        R"(`roles` must be a list of "directory", "super-peer", "edge", "home" or "gateway")";
    const auto* given = table.get("roles");
    if (given == nullptr) {
      unit = unit.substr(0, unit.rfind(".service"));
      if (unit == "hearth-server") {
        return {"directory", "super-peer"};
      }
      if (unit == "hearth-directory" || unit == "hearth-super-peer" || unit == "hearth-edge") {
        return {unit.substr(unit.find('-') + 1)};
      }
      refuse(table, fmt::format("the roles of the unit {} are not known: {}", unit, wanted));
      return {};
    }
    auto roles = texts(*given, wanted);
    for (const auto& role : roles) {
      const bool is_known = role_from(role).value_or(Role::client) != Role::client;
      if (!is_known || std::count(roles.begin(), roles.end(), role) > 1) {
        refuse(*given, wanted + ", each once");
      }
    }
    return roles;
  }

  fs::path file_;
  Inventory inventory_;
  std::optional<Error> problem_;
};

}  // namespace

Result<Inventory> read_inventory(const fs::path& file) {
  HEARTH_TRY_VALUE(root, read_toml_file(file, Inventory::file_bytes_max));
  return InventoryReader(file).read(root);
}

std::vector<std::string> command_for(const Inventory& inventory, const std::string& action,
                                     const InventoryServer& server, Millis lasts) {
  const auto values = placeholders_of(server, lasts);
  auto arguments = inventory.commands.at(action);
  for (auto& argument : arguments) {
    argument = fill(argument, values).text;
  }
  return arguments;
}

}  // namespace hearth::drill
