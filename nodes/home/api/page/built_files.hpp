#pragma once

#include <span>
#include <string_view>

namespace hearth::page {

struct File {
  std::string_view path;  ///< Such as "/index.html".
  std::string_view type;
  std::string_view digest;  ///< Of `bytes`, in hexadecimal.
  std::string_view bytes;
  std::string_view gzip;  ///< Empty if the format is compressed already.
};

/// What Vite has built. web/tools/embed.ts writes the definition.
[[nodiscard]] std::span<const File> built_files();

}  // namespace hearth::page
