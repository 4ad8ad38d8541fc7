// Any bytes as the answer of a probe worker that somebody has taken over. What is accepted may be
// shown to people and sent to clients.

#include "messages/base/check.hpp"
#include "messages/base/limits.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/scan/probe_answer.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace fuzz_probe_answer {

namespace {

bool is_clean(const std::string& text) {
  return text.size() <= hearth::limits::title_bytes_max && hearth::nfc(text) == text &&
         std::none_of(text.begin(), text.end(),
                      [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7F; });
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const auto answer = hearth::home::decode_probe_answer({data, size});
  if (answer) {
    HEARTH_CHECK(is_clean(answer.value().title));
    HEARTH_CHECK(is_clean(answer.value().artist));
    HEARTH_CHECK(is_clean(answer.value().album));
    HEARTH_CHECK(is_clean(answer.value().keywords));
    HEARTH_CHECK(is_clean(answer.value().details.genre));
    for (const auto& [name, value] : answer.value().details.tags) {
      HEARTH_CHECK(is_clean(name) && is_clean(value));
    }
    const auto again =
        hearth::home::decode_probe_answer(hearth::home::encode_probe_answer(answer.value()));
    HEARTH_CHECK(again.ok() && again.value() == answer.value());
  }
  return 0;
}

}  // namespace fuzz_probe_answer
