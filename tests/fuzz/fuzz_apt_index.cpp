// The indexes of an apt repository, as an edge reads them from a store that others can write to.

#include "nodes/cluster/site/apt_index.hpp"

#include <cstdlib>

namespace fuzz_apt_index {

namespace {

void check_safe(const hearth::site::IndexedFile& file) {
  const auto path = "/" + file.path + "/";
  if (path.find("/../") != std::string::npos || path.find("//") != std::string::npos ||
      path.find_first_of("<>\"'& \n") != std::string::npos ||
      file.sha256.find_first_of("./") != std::string::npos) {
    std::abort();
  }
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  if (const auto files = hearth::site::parse_release(text)) {
    for (const auto& file : files.value()) {
      check_safe(file);
    }
  }
  if (const auto packages = hearth::site::parse_packages(text)) {
    for (const auto& package : packages.value()) {
      check_safe(package.file);
      if ((package.name + package.version + package.architecture).find_first_of("<&\"") !=
          std::string::npos) {
        std::abort();
      }
    }
  }
  return 0;
}

}  // namespace fuzz_apt_index
