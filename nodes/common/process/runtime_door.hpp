#pragma once

#include "messages/base/ids.hpp"
#include "nodes/common/process/running_nodes.hpp"
#include "nodes/common/support/network/runtime_socket.hpp"

#include <memory>
#include <string>

namespace hearth::cli {

/// RuntimeDoor announces a node in the runtime folder of its user while it lives, so that
/// `running_nodes` finds it. Where that is not possible, it logs a warning.
class RuntimeDoor {
 public:
  RuntimeDoor(std::string role, const NodeId& id, const RunningNode& node,
              const std::string& token);
  RuntimeDoor(const RuntimeDoor&) = delete;
  RuntimeDoor& operator=(const RuntimeDoor&) = delete;
  ~RuntimeDoor();

 private:
  std::string role_;
  std::unique_ptr<RuntimeSocket> socket_;
};

}  // namespace hearth::cli
