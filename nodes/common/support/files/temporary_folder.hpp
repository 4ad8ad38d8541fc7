#pragma once

#include "messages/base/result.hpp"

#include <filesystem>
#include <string_view>
#include <utility>

namespace hearth {

/// TMPDIR, or else /tmp.
[[nodiscard]] std::filesystem::path temporary_root();

/// TemporaryFolder is a new folder of mode 0700. It is removed with its contents when the object is
/// destroyed.
class TemporaryFolder {
 public:
  /// Its name is `prefix` and six random characters. Errors: those of
  /// nodes/common/support/files/files.hpp.
  [[nodiscard]] static Result<TemporaryFolder> create(
      const std::filesystem::path& parent = temporary_root(), std::string_view prefix = "hearth-");

  TemporaryFolder(TemporaryFolder&& other) noexcept : path_(std::exchange(other.path_, {})) {}
  TemporaryFolder& operator=(TemporaryFolder&& other) noexcept {
    std::swap(path_, other.path_);
    return *this;
  }
  ~TemporaryFolder();

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }

 private:
  explicit TemporaryFolder(std::filesystem::path path) : path_(std::move(path)) {}

  std::filesystem::path path_;
};

}  // namespace hearth
