#include "nodes/common/process/running_nodes.hpp"

#include "nodes/common/support/files/data_folder.hpp"
#include "nodes/common/support/network/runtime_socket.hpp"
#include "storage/input/bounded_json.hpp"

#include <cstdlib>
#include <nlohmann/json.hpp>

namespace hearth::cli {

namespace {

std::string field_text(const nlohmann::json& json, const char* name) {
  const auto found = json.is_object() ? json.find(name) : json.end();
  return found != json.end() && found->is_string() ? found->get<std::string>() : std::string{};
}

}  // namespace

bool is_server_role(std::string_view role) {
  return role == "directory" || role == "super-peer";
}

std::filesystem::path role_folder(const std::filesystem::path& data, std::string_view role) {
  const auto found = role_of_folder(data);
  return !data.empty() && found && found.value() == "server" ? data / role : data;
}

std::filesystem::path announcement_folder(std::string_view role) {
  const auto* runtime = std::getenv("XDG_RUNTIME_DIR");
  const auto folder = runtime_folder(runtime == nullptr ? "" : runtime);
  return is_server_role(role) ? folder : folder / "household";
}

Result<std::vector<RunningNode>> running_nodes(std::string_view role) {
  const auto told = ask_runtime_sockets(announcement_folder(role));
  if (!told) {
    return told.error();
  }
  std::vector<RunningNode> nodes;
  for (const auto& text : told.value()) {
    const auto json = input::json_or_null<nlohmann::json>(text);
    const std::filesystem::path socket = field_text(json, "operator");
    const auto data = socket.empty() ? field_text(json, "data") : socket.parent_path().string();
    if (field_text(json, "role") == role && !data.empty()) {
      nodes.push_back({field_text(json, "cluster"), data, field_text(json, "clusterFile"),
                       field_text(json, "nodeList"), field_text(json, "url")});
    }
  }
  const auto of_unit = std::filesystem::path(system_server_folder) / role;
  // Whoever chose a runtime folder of their own, as for a rehearsal, does not mean the real server.
  const auto* runtime = std::getenv("XDG_RUNTIME_DIR");
  const bool is_usual = runtime == nullptr || runtime_folder(runtime) == runtime_folder("");
  if (nodes.empty() && is_usual && is_in_use(of_unit)) {
    nodes.push_back({"", of_unit});
  }
  return nodes;
}

std::string folders_of(const std::vector<RunningNode>& nodes) {
  std::string folders;
  for (const auto& node : nodes) {
    folders += (folders.empty() ? "" : ", ") + node.data.string();
  }
  return folders;
}

}  // namespace hearth::cli
