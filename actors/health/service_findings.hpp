#pragma once
// Finds the servers whose settings differ from those of the service.

#include "actors/directory/service_view.hpp"

#include <functional>
#include <string>
#include <vector>

namespace hearth::health {

struct ServiceFindings {
  std::vector<std::string> problems;  ///< Each names a server that disagrees, and the remedy.
  std::vector<std::string> warnings;
};

/// Returns the name by which the operator knows a directory's server.
using ServerNames = std::function<std::string(const NodeId&)>;

[[nodiscard]] ServiceFindings service_findings(const directory::ServiceState& state,
                                               const ServerNames& server_named);

}  // namespace hearth::health
