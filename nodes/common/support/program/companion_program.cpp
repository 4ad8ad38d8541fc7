#include "nodes/common/support/program/companion_program.hpp"

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <locale>
#include <sstream>
#include <unistd.h>

namespace hearth {
namespace {

/// The file from which this code was loaded. Unlike dladdr, the kernel gives an absolute path,
/// which stays right when a host program changes its current folder.
std::filesystem::path own_binary() {
  const auto address = reinterpret_cast<std::uintptr_t>(&own_binary);
  std::ifstream maps("/proc/self/maps");
  for (std::string line; std::getline(maps, line);) {
    std::istringstream range(line);
    range.imbue(std::locale::classic());
    std::uintptr_t begin = 0;
    std::uintptr_t end = 0;
    char dash = 0;
    range >> std::hex >> begin >> dash >> end;
    const auto path = line.find('/');
    if (begin <= address && address < end && path != std::string::npos) {
      return line.substr(path);
    }
  }
  return "/usr/bin/hearth";
}

}  // namespace

std::string companion_program(std::string_view name) {
  const auto binary = own_binary();
  const auto folder = binary.parent_path();
  const auto beside = folder / name;
  if (binary.filename().string().starts_with("lib") && ::access(beside.c_str(), X_OK) != 0) {
    for (const auto& libraries : {folder, folder.parent_path()}) {
      if (libraries.filename().string().starts_with("lib")) {
        return (libraries.parent_path() / "bin" / name).string();
      }
    }
  }
  return beside.string();
}

}  // namespace hearth
