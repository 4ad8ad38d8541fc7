#pragma once

#include "nodes/home/dlna/device_profile.hpp"

#include <deque>
#include <filesystem>
#include <utility>

namespace hearth::dlna {

/// The names that the profiles file and MIME types have for the kinds of files.
inline constexpr std::pair<const char*, home::ItemKind> media_kinds[] = {
    {"audio", home::ItemKind::audio},
    {"video", home::ItemKind::video},
    {"image", home::ItemKind::image}};

/// Reads the built-in profiles, then `file` unless it is empty. The default profile comes first.
[[nodiscard]] Result<std::deque<DeviceProfile>> read_profiles(const std::filesystem::path& file);

}  // namespace hearth::dlna
