#include "nodes/process/running_nodes.hpp"

#include "nodes/support/runtime_socket.hpp"

#include <cstdlib>
#include <nlohmann/json.hpp>

namespace hearth::cli {

namespace {

std::string text_at(const nlohmann::json& json, const char* name) {
  const auto found = json.is_object() ? json.find(name) : json.end();
  return found != json.end() && found->is_string() ? found->get<std::string>() : std::string{};
}

}  // namespace

Result<std::vector<RunningNode>> running_nodes(std::string_view role) {
  const auto* runtime = std::getenv("XDG_RUNTIME_DIR");
  const auto told = ask_runtime_sockets(runtime_folder(runtime == nullptr ? "" : runtime));
  if (!told) {
    return told.error();
  }
  std::vector<RunningNode> nodes;
  for (const auto& text : told.value()) {
    const auto json = nlohmann::json::parse(text, nullptr, false);
    const std::filesystem::path socket = text_at(json, "operator");
    if (text_at(json, "role") == role && !socket.empty()) {
      nodes.push_back({text_at(json, "cluster"), socket.parent_path()});
    }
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
