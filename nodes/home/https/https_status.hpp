#pragma once

#include "messages/base/types.hpp"
#include "nodes/common/acme/acme_options.hpp"

#include <optional>
#include <string>

namespace hearth::https {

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
