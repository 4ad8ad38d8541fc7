#include "actors/edge/proxy_header.hpp"

#include "messages/base/fixed_bytes.hpp"
#include "messages/base/text.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::edge {
namespace {

using ParsedHeader = Result<std::optional<ProxyHeader>>;

constexpr std::string_view proxy_v1_signature = "PROXY ";
constexpr std::size_t proxy_v1_bytes_max = 107;
constexpr std::string_view proxy_v2_signature{"\r\n\r\n\0\r\nQUIT\n", 12};

Error bad_proxy_header() {
  return {ErrorCode::message_malformed, "not a PROXY header"};
}

bool is_port_text(std::string_view text) {
  std::uint16_t port = 0;
  const auto* last = text.data() + text.size();
  const auto [end, error] = std::from_chars(text.data(), last, port);
  return error == std::errc() && end == last;
}

/// Checks the characters first, as `AddressRange::parse` also accepts ranges, brackets and spaces.
std::optional<AddressRange> proxied_address(std::string_view text, bool is_ipv6) {
  const auto* characters = is_ipv6 ? "0123456789abcdefABCDEF:." : "0123456789.";
  const bool is_plain = text.find_first_not_of(characters) == std::string_view::npos;
  return is_plain ? AddressRange::parse(text) : std::nullopt;
}

/// "PROXY TCP4 CLIENT SERVER CLIENT_PORT SERVER_PORT", or "PROXY UNKNOWN" and any text, then CRLF.
ParsedHeader parse_proxy_v1(std::string_view text) {
  text = text.substr(0, proxy_v1_bytes_max);
  const auto end = text.find("\r\n");
  if (end == std::string_view::npos) {
    return text.size() < proxy_v1_bytes_max ? ParsedHeader(std::nullopt) : bad_proxy_header();
  }
  const auto words = split(text.substr(0, end).substr(proxy_v1_signature.size()), ' ');
  ProxyHeader header{end + 2, std::nullopt};
  if (words.front() == "UNKNOWN") {
    return std::optional(header);
  }
  const bool is_ipv6 = words.front() == "TCP6";
  if (words.size() != 5 || (!is_ipv6 && words.front() != "TCP4")) {
    return bad_proxy_header();
  }
  header.client = proxied_address(words[1], is_ipv6);
  const bool is_valid = header.client && proxied_address(words[2], is_ipv6) &&
                        is_port_text(words[3]) && is_port_text(words[4]);
  return is_valid ? ParsedHeader(std::optional(header)) : bad_proxy_header();
}

std::optional<AddressRange> binary_address(BytesView address) {
  const bool is_ipv4 = address.size() == 4;
  std::string text = is_ipv4 ? "::ffff" : "";
  for (std::size_t i = 0; i < address.size(); i += 2) {
    text.append(text.empty() ? "" : ":").append(to_hex(address.subspan(i, 2)));
  }
  return AddressRange::parse(text);
}

/// A version 2 header has a signature, a command, a transport and a length. Then come both
/// addresses, both ports, and extensions, which are skipped.
ParsedHeader parse_proxy_v2(BytesView bytes) {
  constexpr std::size_t fixed_bytes = 16;
  constexpr std::uint8_t command_local = 0x20;
  constexpr std::uint8_t command_proxy = 0x21;
  constexpr std::uint8_t tcp_over_ipv4 = 0x11;
  constexpr std::uint8_t tcp_over_ipv6 = 0x21;
  constexpr std::uint8_t unix_stream = 0x31;
  constexpr std::uint8_t unspecified = 0x00;
  if (bytes.size() < fixed_bytes) {
    return std::optional<ProxyHeader>();
  }
  const auto command = bytes[12];
  const auto transport = command == command_local ? unspecified : bytes[13];
  const auto length = std::size_t{bytes[14]} << 8U | bytes[15];
  const std::size_t address_bytes = transport == tcp_over_ipv4   ? 4
                                    : transport == tcp_over_ipv6 ? 16
                                                                 : 0;
  const bool fits = address_bytes == 0 ? transport == unspecified || transport == unix_stream
                                       : length >= 2 * (address_bytes + sizeof(std::uint16_t));
  if (!fits || (command != command_local && command != command_proxy)) {
    return bad_proxy_header();
  }
  ProxyHeader header{fixed_bytes + length, std::nullopt};
  if (header.size > proxy_header_bytes_max) {
    return Error{ErrorCode::frame_oversized, "the PROXY header is too long"};
  }
  if (bytes.size() < header.size) {
    return std::optional<ProxyHeader>();
  }
  if (address_bytes != 0) {
    header.client = binary_address(bytes.subspan(fixed_bytes, address_bytes));
  }
  return std::optional(header);
}

}  // namespace

Result<std::optional<ProxyHeader>> parse_proxy_header(BytesView bytes) {
  const std::string_view text(reinterpret_cast<const char*>(bytes.data()), bytes.size());
  if (text.starts_with(proxy_v1_signature)) {
    return parse_proxy_v1(text);
  }
  if (text.starts_with(proxy_v2_signature)) {
    return parse_proxy_v2(bytes);
  }
  const bool may_follow =
      proxy_v1_signature.starts_with(text) || proxy_v2_signature.starts_with(text);
  return may_follow ? ParsedHeader(std::nullopt) : bad_proxy_header();
}

}  // namespace hearth::edge
