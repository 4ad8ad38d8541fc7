#include "messages/base/address_range.hpp"

#include "messages/base/text.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <charconv>
#include <initializer_list>

namespace hearth {

namespace {

constexpr std::array<std::uint8_t, 12> v4_mapped{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF};

bool is_in(const AddressRange& address, std::initializer_list<std::string_view> ranges) {
  return std::any_of(ranges.begin(), ranges.end(), [&address](std::string_view text) {
    const auto range = AddressRange::parse(text);
    return range && range->contains(address);
  });
}

}  // namespace

std::optional<AddressRange> AddressRange::parse(std::string_view text) {
  text = trim(text, " \t");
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
  if (digits.find_first_not_of("0123456789") != std::string_view::npos || bits > bits_max) {
    return std::nullopt;
  }
  return range.with_prefix(128 - bits_max + bits);
}

bool AddressRange::contains(const AddressRange& other) const {
  return other.prefix_bits_ >= prefix_bits_ && other.with_prefix(prefix_bits_).bytes_ == bytes_;
}

bool AddressRange::is_dialable() const {
  return is_v4() ? !is_in(*this, {"0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3"})
                 : is_in(*this, {"2000::/3", "fc00::/7"});
}

bool AddressRange::is_public() const {
  // 6to4 and Teredo addresses embed an IPv4 address, which may be a private one.
  return is_dialable() &&
         !is_in(*this, {"10.0.0.0/8", "100.64.0.0/10", "172.16.0.0/12", "192.0.0.0/24",
                        "192.168.0.0/16", "198.18.0.0/15", "fc00::/7", "2001::/32", "2002::/16"});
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

}  // namespace hearth
