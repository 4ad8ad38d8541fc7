#include "actors/edge/proxy_header.hpp"

#include <gtest/gtest.h>

#include <string>

namespace hearth::test {
namespace {

using namespace std::string_literals;

/// The client's address, "none", "incomplete" or "refused". The header must be all of `text`.
std::string client_in_header(const std::string& text) {
  const auto header = edge::parse_proxy_header(Bytes(text.begin(), text.end()));
  if (!header || !header.value()) {
    return header ? "incomplete" : "refused";
  }
  EXPECT_EQ(header.value()->size, text.size());
  return header.value()->client ? header.value()->client->address() : "none";
}

std::string binary_header(char command, char transport, const std::string& body) {
  return "\r\n\r\n\0\r\nQUIT\n"s + command + transport + static_cast<char>(body.size() >> 8U) +
         static_cast<char>(body.size()) + body;
}

std::string ipv4_block() {
  return "\xC0\0\2\7\xC0\0\2\1\xC7\x38\1\xBB"s;
}

TEST(ProxyHeader, ReadsVersion1) {
  EXPECT_EQ(client_in_header("PROXY TCP4 192.0.2.7 192.0.2.1 51000 443\r\n"), "192.0.2.7");
  EXPECT_EQ(client_in_header("PROXY TCP6 2001:DB8::7 ::1 0 65535\r\n"), "2001:db8::7");
  EXPECT_EQ(client_in_header("PROXY TCP6 ::ffff:192.0.2.7 ::ffff:10.0.0.1 1 2\r\n"), "192.0.2.7");
  EXPECT_EQ(client_in_header("PROXY UNKNOWN\r\n"), "none");
  EXPECT_EQ(client_in_header("PROXY UNKNOWN " + std::string(91, 'f') + "\r\n"), "none");
}

TEST(ProxyHeader, ReadsVersion2AndSkipsItsExtensions) {
  const auto ipv6 = "\x20\1\x0D\xB8"s + std::string(11, '\0') + "\7";
  EXPECT_EQ(client_in_header(binary_header(0x21, 0x11, ipv4_block())), "192.0.2.7");
  EXPECT_EQ(client_in_header(binary_header(0x21, 0x11, ipv4_block() + "\4\0\1x"s)), "192.0.2.7");
  EXPECT_EQ(client_in_header(binary_header(0x21, 0x21, ipv6 + ipv6 + "1234")), "2001:db8::7");
  EXPECT_EQ(client_in_header(binary_header(0x20, 0x11, ipv4_block())), "none");
  EXPECT_EQ(client_in_header(binary_header(0x21, 0x31, std::string(216, '\0'))), "none");
  EXPECT_EQ(client_in_header(binary_header(0x21, 0, std::string(4080, '\0'))), "none");
}

TEST(ProxyHeader, WaitsForTheRest) {
  for (const auto& text :
       {"PROXY TCP4 192.0.2.7 192.0.2.1 51000 443\r\n"s, binary_header(0x21, 0x11, ipv4_block())}) {
    for (std::size_t size = 0; size < text.size(); ++size) {
      EXPECT_EQ(client_in_header(text.substr(0, size)), "incomplete") << size;
    }
  }
}

TEST(ProxyHeader, RefusesEverythingElse) {
  for (const auto& text :
       {"\x16"s, "GET /"s, "PROXY \r\n"s, "PROXY UDP4 192.0.2.7 192.0.2.1 1 2\r\n"s,
        "PROXY TCP4 192.0.2.7 192.0.2.1 1\r\n"s, "PROXY TCP4 192.0.2.7 192.0.2.1 1 65536\r\n"s,
        "PROXY TCP4 192.0.2.0/24 192.0.2.1 1 2\r\n"s, "PROXY TCP4 ::1 ::1 1 2\r\n"s,
        "PROXY TCP4  192.0.2.7 192.0.2.1 1 2\r\n"s, "PROXY UNKNOWN " + std::string(93, 'f'),
        binary_header(0x22, 0x11, ipv4_block()), binary_header(0x11, 0x11, ipv4_block()),
        binary_header(0x21, 0x12, ipv4_block()), binary_header(0x21, 0x21, ipv4_block()),
        binary_header(0x21, 0, std::string(4081, '\0')).substr(0, 16)}) {
    EXPECT_EQ(client_in_header(text), "refused") << text;
  }
}

}  // namespace
}  // namespace hearth::test
