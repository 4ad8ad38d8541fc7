#pragma once

#include "messages/base/result.hpp"

#include <filesystem>

namespace hearth::dlna {

/// The error that `MediaServer::start` would give for this profiles file, if any.
[[nodiscard]] Result<void> check_profiles(const std::filesystem::path& file);

}  // namespace hearth::dlna
