// Any bytes as a file of personal data. What is accepted must pass the wire and be exportable.

#include "messages/base/check.hpp"
#include "messages/home/library_question.hpp"
#include "messages/home/personal_events.hpp"
#include "nodes/home/api/personal_file.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace fuzz_personal_file {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  auto file = hearth::gateway::read_personal_file({reinterpret_cast<const char*>(data), size});
  while (file && !file.value().unread.empty()) {
    if (!hearth::gateway::read_more_items(file.value())) {
      return 0;
    }
  }
  for (const auto& change :
       file ? file.value().changes : std::vector<hearth::home::PersonalChange>()) {
    const auto read = hearth::home::unpack_question(hearth::home::personal_change_kind,
                                                    hearth::home::pack_question({}, change));
    HEARTH_CHECK(std::get<hearth::home::PersonalChange>(read.value()) == change);
    for (const auto& item : change.described()) {
      HEARTH_CHECK(std::ranges::count(hearth::gateway::m3u_entry(item), '\n') <= 2);
    }
  }
  return 0;
}

}  // namespace fuzz_personal_file
