#pragma once

#include "messages/base/types.hpp"

#include <optional>
#include <string>

namespace hearth::https {

struct Problem {
  /// Cause and remedy, without a name or an address: it goes into logs. Empty: there is no problem.
  std::string summary;
  std::string detail = {};  ///< What the CA or the system said. Only the owner sees it.

  friend bool operator==(const Problem&, const Problem&) = default;
};

/// What `GET /api/v1/https`, the health check and the metrics show.
struct HttpsStatus {
  enum class State { off, waiting, requesting, ready, failing };

  bool is_enabled = false;
  bool is_own = false;  ///< The owner's certificate or proxy is used, not an edge.
  State state = State::off;
  std::string url = {};
  std::optional<WallTime> expires_at = {};
  Problem problem = {};
  std::optional<WallTime> retry_at = {};

  friend bool operator==(const HttpsStatus&, const HttpsStatus&) = default;
};

}  // namespace hearth::https
