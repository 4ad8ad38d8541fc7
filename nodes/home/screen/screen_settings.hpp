#pragma once

#include "messages/base/result.hpp"

#include <filesystem>

namespace hearth::screen {

/// What the owner has allowed. docs/dev/formats/screens.md has the file's format.
struct ScreenSettings {
  bool has_short_address = false;
  bool lets_phones_use_renderers = false;
};

/// A file that is missing or cannot be read allows nothing.
[[nodiscard]] ScreenSettings load_settings(const std::filesystem::path& file);
/// Errors: those of `save_choice`.
[[nodiscard]] Result<void> save_settings(const std::filesystem::path& file,
                                         const ScreenSettings& settings);

}  // namespace hearth::screen
