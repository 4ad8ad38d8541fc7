#pragma once

#include "messages/base/result.hpp"
#include "messages/edge/home_name.hpp"

namespace hearth::cli {

/// Refuses to found a cluster while an edge of Hearth answers under `service`, as it does when a
/// server of a running cluster starts on an empty disk. Only such an answer counts, so a lookup
/// that fails or hangs changes nothing. It blocks for at most 6 s. Errors: `already_exists`.
[[nodiscard]] Result<void> check_domain_is_free(const edge::EdgeService& service);

}  // namespace hearth::cli
