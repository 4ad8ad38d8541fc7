// The entries of a backup's frame, after its checksum held. No file's name may leave the folder.

#include "messages/base/check.hpp"
#include "nodes/home/backup/backup_file.hpp"

#include <filesystem>
#include <zlib.h>

namespace fuzz_backup {

using namespace hearth;

namespace {

void check_frame(BytesView packed, std::uint64_t plain_bytes) {
  std::uint64_t total = 0;
  const auto check = [&total](const backup::BackupEntry& entry) -> Result<void> {
    total += 9 + entry.key.size() + entry.value.size();
    if (entry.kind == backup::EntryKind::file) {
      const auto path = (std::filesystem::path("/data") / entry.key).lexically_normal().string();
      HEARTH_CHECK(path == "/data/" + std::string(entry.key) && !path.starts_with("/data/log/"));
    }
    return {};
  };
  HEARTH_CHECK(!backup::visit_entries(packed, plain_bytes, true, check) || total == plain_bytes);
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  auto packed_bytes = ::compressBound(size);
  Bytes packed(packed_bytes);
  HEARTH_CHECK(::compress2(packed.data(), &packed_bytes, data, size, Z_BEST_SPEED) == Z_OK);
  check_frame({packed.data(), packed_bytes}, size);
  check_frame({data, size}, UINT32_MAX);  // As a frame that claims to inflate to any size.
  return 0;
}

}  // namespace fuzz_backup
