#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/support/files/temporary_folder.hpp"

#include <string>
#include <utility>
#include <vector>

namespace hearth::cli {

/// ToolFolder runs other programs in a temporary folder.
class ToolFolder {
 public:
  explicit ToolFolder(TemporaryFolder folder) : folder_(std::move(folder)) {}

  [[nodiscard]] std::string path(const std::string& name) const { return folder_.path() / name; }

  /// Runs a program of PATH in this folder and with this process's environment, waits for it, and
  /// returns its output. Errors: `not_found`, which names `debian_package`; `value_invalid`, with
  /// the program's last complaint.
  [[nodiscard]] Result<std::string> run(std::vector<std::string> command,
                                        const std::string& debian_package) const;

 private:
  TemporaryFolder folder_;
};

}  // namespace hearth::cli
