#pragma once

#include "messages/base/result.hpp"

#include <string>

namespace hearth::cli {

/// Prints, as TOML or JSON, the settings that the directories have agreed on and those that the
/// `hearth serve` in `data` remembers. It reads only files, and prints no secret. `data` may be a
/// directory's folder, or empty for this machine's. Errors: `not_found`, those of reading.
[[nodiscard]] Result<void> show_service_settings(const std::string& data, bool json);

}  // namespace hearth::cli
