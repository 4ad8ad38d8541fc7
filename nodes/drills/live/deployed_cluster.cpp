#include "nodes/drills/live/deployed_cluster.hpp"

#include "messages/base/outside_text.hpp"
#include "messages/base/user_folders.hpp"
#include "nodes/common/client/api_client.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/drills/live/server_command.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace hearth::drill {
namespace {

using cli::Json;
using Warn = std::function<void(const std::string&)>;

constexpr Millis recheck_healthy{10'000};
constexpr Millis recheck_unhealthy{1000};
/// An older answer proves nothing. The simulator may run for minutes before the first fault.
constexpr Millis answer_life{30'000};

class DeployedCluster final {
 public:
  DeployedCluster(Inventory inventory, cli::Connection probe, Warn warn)
      : inventory_(std::move(inventory)), probe_(std::move(probe)), warn_(std::move(warn)) {}

  /// Asks all servers at once, and keeps watching them from then on.
  Result<void> watch_servers() {
    for (const auto& entry : inventory_.servers) {
      servers_.emplace_back().entry = &entry;
      servers_.back().check.emplace(inventory_, "status", entry);
    }
    for (auto& server : servers_) {
      if (const auto answer = server.check->wait(); !answer) {
        return Error{
            answer.error().code,
            "nothing was done, because a drill needs a healthy cluster: " + answer.error().detail};
      }
      refresh(server);
    }
    return {};
  }

  Result<std::string> obey(const std::string& text) {
    const auto order = input::json_or_null<Json>(text);
    const auto action = cli::text_at(order, "order");
    if (action == "status") {
      return status();
    }
    if (action == "heal") {
      end_faults({});
      return std::string("{}");
    }
    const auto name = cli::text_at(order, "process");
    const auto server = std::find_if(servers_.begin(), servers_.end(), [&name](const Server& one) {
      return one.entry->name == name;
    });
    if (server == servers_.end() || !inventory_.commands.contains(action)) {
      return Error{ErrorCode::value_invalid,
                   fmt::format("the inventory has no `{}` for {}", action, name)};
    }
    if (action == "end") {
      end_faults(name);
      return std::string("{}");
    }
    if (ServerCommand::changes_version(action)) {
      return change_version(action, *server);
    }
    // A command that fails may have struck all the same, so it is undone in any case.
    server->is_struck = server->is_struck || action != "restart";
    server->forget_health();
    const Millis lasts(static_cast<Millis::rep>(cli::number_at(order, "for_ms")));
    return ServerCommand(inventory_, action, *server->entry, lasts).wait();
  }

  Result<std::string> leader(std::uint32_t group) {
    Result<std::string> survey = Error{ErrorCode::no_quorum, "no directory is left to ask"};
    for (const auto& server : servers_) {
      if (!survey && !server.is_struck && runs_directory(*server.entry)) {
        survey = ServerCommand(inventory_, "survey", *server.entry).wait();
      }
    }
    return survey ? leader_in(survey.value(), group, inventory_) : survey;
  }

  static bool runs_directory(const InventoryServer& server) {
    return std::find(server.roles.begin(), server.roles.end(), "directory") != server.roles.end();
  }

 private:
  struct Server {
    const InventoryServer* entry = nullptr;
    bool is_struck = false;
    bool is_healthy = false;
    Instant checked;
    std::optional<ServerCommand> check;   ///< The `status` command that is running.
    std::optional<ServerCommand> change;  ///< Likewise `upgrade` or `downgrade`.

    void forget_health() {
      is_healthy = false;
      check.reset();
    }
  };

  /// It runs beside the probes. A second server never stops before the first is back.
  Result<std::string> change_version(const std::string& action, Server& server) {
    for (const auto& other : servers_) {
      if (!other.is_healthy) {
        return Error{ErrorCode::change_under_way,
                     fmt::format("`{}` on {} was not begun, because {} is not healthy: mend it, or "
                                 "leave more time between the steps",
                                 action, server.entry->name, other.entry->name)};
      }
    }
    server.forget_health();
    server.change.emplace(inventory_, action, *server.entry);
    return std::string("{}");
  }

  /// Of the server `name`, or of all if it is empty. Servers that we did not strike are left alone.
  void end_faults(const std::string& name) {
    std::vector<std::pair<Server*, ServerCommand>> running;
    for (auto& server : servers_) {
      if (server.is_struck && (name.empty() || server.entry->name == name)) {
        running.emplace_back(&server, ServerCommand(inventory_, "end", *server.entry));
      }
    }
    for (auto& [server, command] : running) {
      const auto ended = command.wait();
      server->is_struck = !ended;
      if (!ended) {
        warn_(ended.error().detail + "; the server's own timer has to end the fault");
      }
    }
  }

  void refresh(Server& server) {
    if (server.check) {
      if (const auto answer = server.check->result()) {
        server.is_healthy = static_cast<bool>(*answer);
        server.checked = steady_now();
        server.check.reset();
      }
    } else if (steady_now() - server.checked >=
               (server.is_healthy ? recheck_healthy : recheck_unhealthy)) {
      server.check.emplace(inventory_, "status", *server.entry);
    }
  }

  Result<std::string> status() {
    // During a fault the answer is known, and the survivors have better things to do.
    const bool is_fault_on = std::any_of(servers_.begin(), servers_.end(),
                                         [](const Server& server) { return server.is_struck; });
    auto processes = Json::array();
    for (auto& server : servers_) {
      if (const auto changed = server.change ? server.change->result() : std::nullopt) {
        server.change.reset();
        if (!*changed) {
          return *changed;
        }
      }
      if (!is_fault_on && !server.change) {
        refresh(server);
      }
      const bool is_fresh = is_fault_on || steady_now() - server.checked < answer_life;
      processes.push_back({{"name", server.entry->name},
                           {"state", server.is_healthy && is_fresh ? "serving" : "down"}});
    }
    if (processes.empty()) {
      // The probes alone tell how the cluster is.
      processes.push_back({{"name", "gateway"}, {"state", "serving"}});
    }
    return input::dump_json(Json{{"gateway", probe_.gateway},
                                 {"token", probe_.token},
                                 {"link", inventory_.link},
                                 {"trusted_root", inventory_.trusted_root},
                                 {"processes", processes}});
  }

  const Inventory inventory_;
  const cli::Connection probe_;
  const Warn warn_;
  std::vector<Server> servers_;  ///< Empty while they are not watched.
};

/// By its `directory_id`, or else as the only directory of its region.
Result<std::string> server_of(const Json& directory, const Inventory& inventory) {
  const auto id = cli::text_at(directory, "id");
  std::vector<std::string> in_region;
  for (const auto& server : inventory.servers) {
    if (!server.directory_id.empty() && id.starts_with(server.directory_id)) {
      return server.name;
    }
    if (server.directory_id.empty() && DeployedCluster::runs_directory(server) &&
        server.region == cli::text_at(directory, "region")) {
      in_region.push_back(server.name);
    }
  }
  if (in_region.size() == 1) {
    return in_region.front();
  }
  return Error{ErrorCode::value_invalid,
               fmt::format("the inventory does not tell which server runs the directory {}: give "
                           "that server a `directory_id`",
                           mask_controls(id.substr(0, 8)))};
}

/// An inventory for phones and screens alone names no gateway.
Result<cli::Connection> reach_gateway(const Inventory& inventory) {
  if (inventory.gateway.empty()) {
    return cli::Connection{};
  }
  cli::ConnectionOptions options;
  options.to = inventory.gateway;
  options.token_file = inventory.token_file;
  auto probe = cli::find_connection(options, process_variable);
  const auto homes = probe ? cli::ApiClient(probe.value()).get("/homes") : probe.error();
  if (!homes) {
    return Error{homes.error().code,
                 "the test account's gateway cannot be used: " + homes.error().detail};
  }
  return probe;
}

}  // namespace

Result<ClusterOrders> connect_to(Inventory inventory, bool watches_servers, Warn warn) {
  HEARTH_TRY_VALUE(probe, reach_gateway(inventory));
  const auto cluster =
      std::make_shared<DeployedCluster>(std::move(inventory), std::move(probe), std::move(warn));
  HEARTH_TRY(watches_servers ? cluster->watch_servers() : Result<void>());
  return ClusterOrders{[cluster](const std::string& order) { return cluster->obey(order); },
                       {},
                       [cluster](std::uint32_t group) { return cluster->leader(group); }};
}

Result<std::string> leader_in(std::string_view survey, std::uint32_t group,
                              const Inventory& inventory) {
  const auto json = input::json_or_null<Json>(survey);
  const auto groups = cli::list_at(json, "groups");
  if (groups.empty()) {
    return Error{ErrorCode::value_invalid, "`survey` must print `hearth cluster status --json`"};
  }
  const auto leader = group < groups.size() ? cli::text_at(groups[group], "leader") : "";
  Result<std::string> found =
      Error{ErrorCode::no_quorum, fmt::format("nobody leads group {} of the accounts", group)};
  for (const auto& directory : cli::list_at(json, "directories")) {
    auto server = server_of(directory, inventory);
    HEARTH_TRY(server);
    if (cli::text_at(directory, "id") == leader) {
      found = std::move(server);
    }
  }
  return found;
}

}  // namespace hearth::drill
