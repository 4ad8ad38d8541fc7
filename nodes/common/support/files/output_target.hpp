#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/support/files/unique_fd.hpp"

#include <filesystem>

namespace hearth {

/// Where output goes that a person has directed to a path.
struct OutputTarget {
  std::filesystem::path path;  ///< With symbolic links followed.
  /// Open if the path is a device, a pipe or a descriptor such as /dev/stdout. Those are written
  /// in place, because a rename would replace their name.
  UniqueFd stream;
};

/// Errors: as in files.hpp; `value_invalid` for a link of another user than
/// root.
[[nodiscard]] Result<OutputTarget> find_output_target(std::filesystem::path path);

}  // namespace hearth
