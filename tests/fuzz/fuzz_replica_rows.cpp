// What a replica reads of its group's rows: its own disk may rot, and snapshots bring some of them.

#include "actors/replication/group_rows.hpp"
#include "messages/base/check.hpp"

#include <cstddef>
#include <cstdint>

namespace fuzz_replica_rows {

namespace {

template <class Value>
void check_same(const hearth::Result<Value>& value, hearth::BytesView bytes) {
  HEARTH_CHECK(!value || encode(value.value()) == hearth::Bytes(bytes.begin(), bytes.end()));
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  using namespace hearth;               // NOLINT(google-build-using-namespace)
  using namespace hearth::replication;  // NOLINT(google-build-using-namespace)
  const BytesView bytes{data, size};
  check_same(decode_base(bytes), bytes);
  check_same(decode_hard_state(bytes), bytes);
  check_same(decode_applied(bytes), bytes);
  check_same(decode_mark(bytes), bytes);
  check_same(decode_entry(entry_key(7), bytes), bytes);
  const auto sequence = decode_sequence(bytes);
  HEARTH_CHECK(!sequence || encode_sequence(sequence.value()) == Bytes(data, data + size));
  return 0;
}

}  // namespace fuzz_replica_rows
