// The parameters of a Subsonic request, which are read before a login, and text on its way out.

#include "messages/base/check.hpp"
#include "messages/base/text.hpp"
#include "nodes/home/media/serve_archive.hpp"
#include "nodes/home/subsonic/element.hpp"
#include "nodes/home/subsonic/stream_choice.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

namespace fuzz_subsonic {

using namespace hearth;

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string_view form{reinterpret_cast<const char*>(data), size};
  subsonic::Parameters parameters;
  parameters.parse(form);
  const auto given = parameters.credentials();
  const int secrets = (given.password.empty() ? 0 : 1) + (given.token.empty() ? 0 : 1) +
                      (given.api_key.empty() ? 0 : 1);
  HEARTH_CHECK(parameters.failure() || secrets == 1);
  parameters.check_client();
  HEARTH_CHECK(parameters.ids("id").size() <= subsonic::parameters_max);
  HEARTH_CHECK(subsonic::read_stream_options(parameters).start_ms <= UINT64_MAX / 2);

  const auto is_control = [](char c) { return static_cast<unsigned char>(c) < 0x20; };
  for (const auto text : {form, parameters.text("name")}) {
    std::string xml;
    subsonic::Element(subsonic::Format::xml).text("a", text).write("e", xml);
    HEARTH_CHECK(is_utf8(xml) && std::ranges::none_of(xml, is_control));
    HEARTH_CHECK(std::ranges::count(xml, '"') == 2 && std::ranges::count(xml, '<') == 1);
    HEARTH_CHECK(xml.find("\uFFFE") == std::string::npos &&
                 xml.find("\uFFFF") == std::string::npos);
    const auto field = hearth::media::attachment_field(text);
    HEARTH_CHECK(std::ranges::none_of(field, is_control) && std::ranges::count(field, '"') == 2);
  }
  return 0;
}

}  // namespace fuzz_subsonic
