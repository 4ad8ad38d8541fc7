#include "nodes/common/sandbox/find_program.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/support/program/companion_program.hpp"

#include <cstdlib>
#include <filesystem>
#include <unistd.h>

namespace hearth::sandbox {

std::string find_program(const std::string& name) {
  if (name.find('/') != std::string::npos) {
    return ::access(name.c_str(), X_OK) == 0 ? name : std::string();
  }
  const char* path = std::getenv("PATH");
  for (auto& program : split_at_any(path != nullptr ? path : "/usr/local/bin:/usr/bin", ":")) {
    const bool is_absolute = program.starts_with('/');
    program.append("/").append(name);
    if (is_absolute && ::access(program.c_str(), X_OK) == 0) {
      return program;
    }
  }
  return {};
}

std::string find_bundled_program(const std::string& name) {
  std::error_code failed;
  const auto beside = std::filesystem::canonical(companion_program("hearth-sandbox"), failed);
  const auto bundled = beside.parent_path().parent_path() / "libexec" / name;
  const bool is_bundled =
      !failed && name.find('/') == std::string::npos && ::access(bundled.c_str(), X_OK) == 0;
  return is_bundled ? bundled.string() : find_program(name);
}

}  // namespace hearth::sandbox
