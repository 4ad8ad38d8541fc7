// The entries of a backup's frame, after its checksum held. No file's name may leave the folder.

#include "messages/base/check.hpp"
#include "nodes/home/backup/backup_file.hpp"

#include <filesystem>

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace hearth;
  const auto entries = backup::decode_entries({data, size});
  if (!entries) {
    return 0;
  }
  std::size_t total = 0;
  for (const auto& [kind, key, value] : entries.value()) {
    total += 9 + key.size() + value.size();
    if (kind == backup::EntryKind::file) {
      const auto path = (std::filesystem::path("/data") / key).lexically_normal().string();
      HEARTH_CHECK(path == "/data/" + std::string(key) && !path.starts_with("/data/log/"));
    }
  }
  HEARTH_CHECK(total == size);
  return 0;
}
