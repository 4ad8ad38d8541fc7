// What a restore reads of a store: headers, as they come and signed by a directory, and the pieces
// behind them. What is accepted must be written again as the same bytes.

#include "actors/replication/export_pieces.hpp"
#include "messages/base/check.hpp"
#include "tests/support/export_samples.hpp"
#include "tests/support/signed_bytes.hpp"

namespace fuzz_export {

namespace {

using namespace hearth;               // NOLINT(google-build-using-namespace)
using namespace hearth::replication;  // NOLINT(google-build-using-namespace)

void try_header(BytesView bytes) {
  static const auto list = hearth::testing::directories_of({1});
  if (const auto header = verify_export_header(bytes, list); header) {
    HEARTH_CHECK(sign_export_header(header.value(), hearth::testing::identity_of(1).signing_seed) ==
                 Bytes(bytes.begin(), bytes.end()));
  }
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const BytesView bytes(data, size);
  try_header(bytes);
  try_header(hearth::testing::signed_bytes("hearth cluster export 1", bytes,
                                           hearth::testing::identity_of(1).signing_seed));
  if (const auto piece = decode_piece(bytes); piece) {
    HEARTH_CHECK(encode(piece.value()) == Bytes(data, data + size));
  }
  if (const auto entries = decode_entries(bytes, 5); entries) {
    Bytes again;
    for (const auto& entry : entries.value()) {
      add_entry(again, entry);
    }
    HEARTH_CHECK(again == Bytes(data, data + size));
  }
  return 0;
}

}  // namespace fuzz_export
