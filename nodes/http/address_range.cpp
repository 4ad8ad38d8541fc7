#include "nodes/http/address_range.hpp"

#include "nodes/http/text.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <charconv>

namespace hearth::http {

namespace {

constexpr std::array<std::uint8_t, 12> v4_mapped{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF};

}  // namespace

std::optional<AddressRange> AddressRange::parse(std::string_view text) {
  text = trimmed(text);
  const auto slash = text.find('/');
  std::string host(text.substr(0, slash));
  if (host.starts_with('[') && host.ends_with(']')) {
    host = host.substr(1, host.size() - 2);
  }
  const bool is_dotted = host.find(':') == std::string::npos;
  host.insert(0, is_dotted ? "::ffff:" : "");
  AddressRange range;
  if (::inet_pton(AF_INET6, host.c_str(), range.bytes_.data()) != 1 ||
      (is_dotted && !range.is_v4())) {
    return std::nullopt;
  }
  if (slash == std::string_view::npos) {
    return range;
  }
  const auto digits = text.substr(slash + 1);
  const std::size_t bits_max = is_dotted ? 32 : 128;
  std::size_t bits = SIZE_MAX;
  std::from_chars(digits.data(), digits.data() + digits.size(), bits);
  if (!all_digits(digits) || bits > bits_max) {
    return std::nullopt;
  }
  return range.with_prefix(128 - bits_max + bits);
}

bool AddressRange::contains(const AddressRange& other) const {
  return other.prefix_bits_ >= prefix_bits_ && other.with_prefix(prefix_bits_).bytes_ == bytes_;
}

AddressRange AddressRange::source() const {
  return is_v4() ? *this : with_prefix(64);
}

std::string AddressRange::address() const {
  std::array<char, INET6_ADDRSTRLEN> text{};
  ::inet_ntop(is_v4() ? AF_INET : AF_INET6, bytes_.data() + (is_v4() ? v4_mapped.size() : 0),
              text.data(), text.size());
  return text.data();
}

bool AddressRange::is_v4() const {
  return std::equal(v4_mapped.begin(), v4_mapped.end(), bytes_.begin());
}

AddressRange AddressRange::with_prefix(std::size_t bits) const {
  auto range = *this;
  range.prefix_bits_ = bits;
  for (auto& byte : range.bytes_) {
    const auto kept = std::min<std::size_t>(bits, 8);
    byte &= static_cast<std::uint8_t>(0xFF00U >> kept);
    bits -= kept;
  }
  return range;
}

}  // namespace hearth::http
