// What a replica takes for rows of a snapshot.

#include "messages/base/check.hpp"
#include "tests/actors/replication/chunk_of_rows.hpp"

namespace fuzz_snapshot_chunk {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  using namespace hearth;
  if (const auto rows = replication::decode_chunk({data, size}); rows) {
    HEARTH_CHECK(replication::testing::chunk_of(rows.value()) == Bytes(data, data + size));
  }
  return 0;
}

}  // namespace fuzz_snapshot_chunk
