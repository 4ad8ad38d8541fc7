#pragma once
// Real media files for tests: the demo library, which ctest's fixture `demo_library` makes.

#include "checkout_paths.hpp"
#include <filesystem>
#include <string>

namespace hearth::testing {

namespace fs = std::filesystem;

/// Path of a file or folder of the demo library. Look, do not touch.
inline fs::path media_sample(const std::string& path) {
  return fs::path(HEARTH_PROGRAMS) / "demo-media" / path;
}

inline void copy_sample(const std::string& sample, const fs::path& to) {
  fs::create_directories(to.parent_path());
  fs::copy_file(media_sample(sample), to, fs::copy_options::overwrite_existing);
}

inline const std::string dawn_mp3 = "Music/The Test Tones/First Light/01 - Dawn.mp3";
inline const std::string summer_flac = "Music/Åsa Söder/Årstider/Åsa Söder – Frühling.flac";
inline const std::string summer_cover = "Music/Åsa Söder/Årstider/cover.jpg";
inline const std::string colours_mp4 = "Films/Colours in Motion.mp4";
inline const std::string first_photo = "Photos/2021 Été à Zürich/IMG_0001.jpg";

}  // namespace hearth::testing
