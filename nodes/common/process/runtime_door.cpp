#include "nodes/common/process/runtime_door.hpp"

#include "nodes/common/process/order_desk.hpp"
#include "nodes/common/support/monitoring/logging.hpp"
#include "nodes/common/support/text/json_text.hpp"

#include <unistd.h>
#include <utility>

namespace hearth::cli {

RuntimeDoor::RuntimeDoor(std::string role, const NodeId& id, const RunningNode& node,
                         const std::string& token)
    : role_(std::move(role)) {
  const auto path_json = [](const std::filesystem::path& path) {
    std::error_code ignored;
    return json_text(std::filesystem::absolute(path, ignored).string());
  };
  const auto text = json_object(
      {{"role", json_text(role_)},
       {"cluster", json_text(node.cluster)},
       {"operator", is_server_role(role_) ? path_json(node.data / OrderDesk::socket_name) : "null"},
       {"data", path_json(node.data)},
       {"clusterFile", path_json(node.cluster_file)},
       {"nodeList", path_json(node.node_list)},
       {"url", json_text_or_null(node.url)},
       {"token", json_text_or_null(token)}});
  auto door = text.size() > RuntimeSocket::text_bytes_max
                  ? Error{ErrorCode::value_invalid, "its folder's name is too long"}
                  : RuntimeSocket::serve(announcement_folder(role_),
                                         role_ + "-" + to_text(id).substr(0, 16), text);
  if (door) {
    socket_ = std::move(door.value());
  } else {
    logs::warning(role_ + ".hidden", "the operator's commands need --data to find this node",
                  {{"why", door.error().detail}});
  }
}

RuntimeDoor::~RuntimeDoor() {
  socket_.reset();
  if (!is_server_role(role_)) {
    ::rmdir(announcement_folder(role_).c_str());  // It fails while another node uses the folder.
  }
}

}  // namespace hearth::cli
