#include "nodes/home/dlna/profile_check.hpp"

#include "nodes/home/dlna/profile_file.hpp"

namespace hearth::dlna {

Result<void> check_profiles(const std::filesystem::path& file) {
  const auto profiles = read_profiles(file);
  return profiles ? Result<void>() : profiles.error();
}

}  // namespace hearth::dlna
