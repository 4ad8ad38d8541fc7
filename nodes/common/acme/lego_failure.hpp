#pragma once

#include "messages/edge/renewal_schedule.hpp"
#include "nodes/common/acme/acme_options.hpp"

#include <optional>
#include <string_view>

namespace hearth::https {

/// Why a request for a certificate failed.
struct LegoFailure {
  FailureKind kind = FailureKind::local;
  Problem problem;
  std::optional<WallTime> retry_after = {};  ///< If the CA named a time.
  bool is_account_lost = false;  ///< The stored ACME account is useless; a new one would work.
};

/// Reads the end of what a failed run of lego printed. It may be anything.
[[nodiscard]] LegoFailure explain_lego_output(std::string_view output);

}  // namespace hearth::https
