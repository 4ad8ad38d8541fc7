#pragma once

#include "actors/relay/relay_ports.hpp"
#include "messages/base/result.hpp"

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace hearth::cli {

struct NodeProblem {
  std::string check;  ///< As named in /readyz.
  std::string message;
};

struct NodeStatus {
  std::string role;
  std::string id;  ///< Empty before `node init`.
  std::string data;
  bool running = false;
  std::string admin;  ///< HOST:PORT of a running one.
  bool ready = false;
  std::optional<relay::DrainShown> relay;  ///< Of a super-peer that runs and answers.
  std::vector<NodeProblem> problems;
  std::vector<NodeStatus> nodes;  ///< Of `hearth serve`: directory, super-peer and any edge.
};

/// What the data folder says, and its process if one runs. Changes nothing.
/// Errors: `not_found` (no data folder), `not_readable`, `format_newer`.
[[nodiscard]] Result<NodeStatus> node_status(const std::filesystem::path& data);

/// No home can be met there, nothing flows, and what has is charged.
[[nodiscard]] bool is_empty(const relay::RelayCounts& counts);
/// In one line, for people.
[[nodiscard]] std::string text_of(const relay::DrainShown& shown);
[[nodiscard]] std::string to_json(const relay::DrainShown& shown);

[[nodiscard]] std::string to_json(const NodeStatus& status);
/// Its role, state and folder, and below that its problems.
[[nodiscard]] std::string to_line(const NodeStatus& status);
[[nodiscard]] std::string to_table(const NodeStatus& status);

}  // namespace hearth::cli
