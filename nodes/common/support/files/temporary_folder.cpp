#include "nodes/common/support/files/temporary_folder.hpp"

#include "messages/base/user_folders.hpp"
#include "nodes/common/support/files/files.hpp"

#include <cerrno>
#include <cstdlib>
#include <string>

namespace hearth {

std::filesystem::path temporary_root() {
  const auto named = process_variable("TMPDIR");
  return named.empty() ? "/tmp" : named;
}

Result<TemporaryFolder> TemporaryFolder::create(const std::filesystem::path& parent,
                                                std::string_view prefix) {
  HEARTH_TRY_VALUE(pattern, absolute_path(parent / (std::string(prefix) + "XXXXXX")));
  auto name = pattern.string();
  if (::mkdtemp(name.data()) == nullptr) {
    return file_error(errno, parent, "cannot write in");
  }
  return TemporaryFolder(name);
}

TemporaryFolder::~TemporaryFolder() {
  if (std::error_code ignored; !path_.empty()) {
    std::filesystem::remove_all(path_, ignored);
  }
}

}  // namespace hearth
