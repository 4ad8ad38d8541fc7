#pragma once
// The settings of a home's public HTTPS server. docs/configuration.md explains them.

#include "nodes/common/support/config/config.hpp"
#include "nodes/home/https/https_options.hpp"

namespace hearth::cli {

void add_https_settings(Schema& schema);

/// Checks each value by itself, because a host program sets them one at a time.
/// Errors: `value_invalid`; the detail names the value and where it comes from.
[[nodiscard]] Result<https::HttpsOptions> https_options(const Settings& settings);

/// Checks that the values fit together. Errors: `value_invalid`.
[[nodiscard]] Result<void> check_https_options(const https::HttpsOptions& options);

}  // namespace hearth::cli
