#include "nodes/process/runtime_door.hpp"

#include "nodes/process/node_process.hpp"
#include "nodes/process/order_desk.hpp"
#include "nodes/support/json_text.hpp"
#include "nodes/support/logging.hpp"

#include <cstdlib>
#include <string>

namespace hearth::cli {

std::unique_ptr<RuntimeSocket> open_runtime_door(const NodeProcess& process,
                                                 std::string_view role) {
  const auto* runtime = std::getenv("XDG_RUNTIME_DIR");
  const auto text =
      json_object({{"role", json_text(role)},
                   {"cluster", json_text(to_text(process.root_key()))},
                   {"operator", json_text((process.data() / OrderDesk::socket_name).string())}});
  auto door =
      text.size() > RuntimeSocket::text_bytes_max
          ? Error{ErrorCode::value_invalid, "its folder's name is too long"}
          : RuntimeSocket::serve(
                runtime_folder(runtime == nullptr ? "" : runtime),
                std::string(role) + "-" + to_text(process.identity().id).substr(0, 16), text);
  if (!door) {
    logs::warning(std::string(role) + ".hidden",
                  "the operator's commands need --data to find this node",
                  {{"why", door.error().detail}});
    return nullptr;
  }
  return std::move(door.value());
}

}  // namespace hearth::cli
