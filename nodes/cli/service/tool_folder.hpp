#pragma once

#include "messages/base/result.hpp"

#include <filesystem>
#include <string>
#include <vector>

namespace hearth::cli {

/// ToolFolder is a private temporary folder for the work of other programs. It goes with the
/// object.
class ToolFolder {
 public:
  ToolFolder() = default;
  ToolFolder(const ToolFolder&) = delete;
  ToolFolder& operator=(const ToolFolder&) = delete;
  ~ToolFolder();

  /// Call it first. Errors: those of files.
  [[nodiscard]] Result<void> create();
  [[nodiscard]] std::string path(const std::string& name) const { return folder_ / name; }

  /// Runs a program of PATH in this folder and with this process's environment, waits for it, and
  /// returns its output. Errors: `not_found`, which names `debian_package`; `value_invalid`, with
  /// the program's last complaint.
  [[nodiscard]] Result<std::string> run(std::vector<std::string> command,
                                        const std::string& debian_package) const;

 private:
  std::filesystem::path folder_;
};

}  // namespace hearth::cli
