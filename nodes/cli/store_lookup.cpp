#include "nodes/cli/store_lookup.hpp"

#include "messages/base/user_folders.hpp"
#include "nodes/cli/local_nodes.hpp"
#include "nodes/cluster/events/event_dump.hpp"
#include "nodes/cluster/roles/store_settings.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/store/open_store.hpp"
#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/files/files.hpp"
#include "nodes/launch/role_settings.hpp"

#include <fmt/format.h>
#include <set>

namespace hearth::cli {
namespace {

bool uses_a_store(const LocalNode& node) {
  return is_server_role(node.role) || node.role == "edge";
}

/// The store that a server would use if it were started as usual.
Result<std::string> store_of_stopped(const LocalNode& node) {
  const auto data = absolute_path(node.data.string() + "/.");
  const auto own = data ? data.value() : node.data;
  const auto above = (own / "..").lexically_normal();
  const auto holder = role_of_folder(above);
  if (holder && (holder.value() == "server" || holder.value() == "up")) {
    return shared_store_location(above, {});
  }
  const auto settings = load_role_settings(node.role, sources_of(node.role));
  const auto configured = settings ? settings.value().text("store.location") : std::string();
  return configured.empty() ? (own / "store").string() : configured;
}

Result<std::string> store_of_machine(const std::string& data) {
  std::set<std::string> stores;
  for (const auto& server : running_servers(data)) {
    stores.insert(server.store);
  }
  if (stores.size() > 1) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("the servers on this machine have different stores ({}): choose one "
                             "with --store",
                             fmt::join(stores, ", "))};
  }
  if (!stores.empty()) {
    return *stores.begin();
  }
  const auto nodes = find_local_nodes(data);
  if (!nodes && !data.empty()) {
    return nodes.error();
  }
  for (const auto& node : nodes ? nodes.value() : std::vector<LocalNode>()) {
    if (uses_a_store(node)) {
      return store_of_stopped(node);
    }
  }
  if (const auto of_up = user_folder(UserFolder::data) / "up"; data.empty() && is_there(of_up)) {
    return shared_store_location(of_up, {});
  }
  return nodes ? Error{ErrorCode::not_found,
                       "no server was found on this machine: name the store with --store FOLDER or "
                       "--store s3://BUCKET/PREFIX"}
               : nodes.error();
}

}  // namespace

std::vector<RunningServer> running_servers(const std::string& data) {
  std::vector<RunningServer> servers;
  const auto nodes = find_local_nodes(data);
  for (const auto& node : nodes ? nodes.value() : std::vector<LocalNode>()) {
    if (const auto store = uses_a_store(node) ? ask_event_store(node.data) : Error{}) {
      servers.push_back({node.data, store.value()});
    }
  }
  return servers;
}

seal::NodeList servers_behind(const store::ObjectStore& store, const std::string& data) {
  const auto nodes = find_local_nodes(data);
  for (const auto& node : nodes ? nodes.value() : std::vector<LocalNode>()) {
    if (!uses_a_store(node)) {
      continue;
    }
    const auto running = ask_event_store(node.data);
    if (const auto own = running ? running : store_of_stopped(node);
        own && own.value() == store.location()) {
      const auto known = newest_list_of(node);
      return known ? known.value().nodes.list : seal::NodeList{};
    }
  }
  return {};
}

Result<std::shared_ptr<store::ObjectStore>> find_store(const std::string& flag,
                                                       const std::string& data) {
  const auto named =
      flag.empty() && data.empty() ? process_variable("HEARTH_STORE__LOCATION") : flag;
  HEARTH_TRY_VALUE(location, named.empty() ? store_of_machine(data) : expand_home(named));
  return store::open_store(location);
}

}  // namespace hearth::cli
