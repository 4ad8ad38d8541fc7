#include "nodes/common/sandbox/find_program.hpp"

#include <cstdlib>
#include <sstream>
#include <unistd.h>

namespace hearth::sandbox {

std::string find_program(const std::string& name) {
  if (name.find('/') != std::string::npos) {
    return ::access(name.c_str(), X_OK) == 0 ? name : std::string();
  }
  const char* path = std::getenv("PATH");
  std::istringstream folders(path != nullptr ? path : "/usr/local/bin:/usr/bin");
  for (std::string program; std::getline(folders, program, ':');) {
    const bool is_absolute = program.starts_with('/');
    program.append("/").append(name);
    if (is_absolute && ::access(program.c_str(), X_OK) == 0) {
      return program;
    }
  }
  return {};
}

}  // namespace hearth::sandbox
