// Host and X-Forwarded-For as a stranger writes them, a PEM file, and what a CA makes lego print.

#include "messages/base/check.hpp"
#include "nodes/common/acme/lego_failure.hpp"
#include "nodes/common/http/public_site.hpp"
#include "nodes/common/http/tls_certificate.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace fuzz_public_site {

using namespace hearth;

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string_view text{reinterpret_cast<const char*>(data), size};
  const auto line_end = text.find('\n');
  const http::PublicSite site{{"music.example", 8443}, {*AddressRange::parse("10.0.0.0/8")}};
  http::Request request;
  request.peer = "10.0.0.2";
  request.host = text.substr(0, line_end);
  request.fields.add("x-forwarded-for", std::string(text.substr(line_end + 1)));
  if (const auto url = http::PublicUrl::parse(request.host)) {
    HEARTH_CHECK(http::PublicUrl::parse(url.value().text()).value() == url.value());
  }
  if (!site.admit(request)) {
    HEARTH_CHECK(request.host == "music.example:8443");
    HEARTH_CHECK(AddressRange::parse(request.peer).has_value());
  }
  HEARTH_CHECK(!http::TlsCertificate::parse(text));  // No seed has a key.
  HEARTH_CHECK(https::explain_lego_output(text).problem.detail.find('\n') == std::string::npos);
  return 0;
}

}  // namespace fuzz_public_site
