// Any bytes as the key of an event object, and as its content.

#include "actors/events/event_object.hpp"
#include "messages/base/check.hpp"
#include "nodes/common/support/text/gzip.hpp"

#include <cstddef>
#include <cstdint>

namespace fuzz_event_object {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  using namespace hearth::events;
  const std::string_view key(reinterpret_cast<const char*>(data), size);
  if (const auto name = name_in(key)) {
    HEARTH_CHECK(key.starts_with(key_prefix) && key.find("..") == std::string_view::npos);
    HEARTH_CHECK(coverage_of({*name, *name}).has_overlap);
  }
  if (const auto text = hearth::gunzip({data, size}, object_bytes_max)) {
    HEARTH_CHECK(hearth::gunzip(hearth::gzip(text.value()).value(), object_bytes_max).value() ==
                 text.value());
  }
  return 0;
}

}  // namespace fuzz_event_object
