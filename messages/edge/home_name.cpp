#include "messages/edge/home_name.hpp"

#include <algorithm>

namespace hearth::edge {

namespace {

constexpr std::string_view base32_digits = "abcdefghijklmnopqrstuvwxyz234567";
constexpr std::uint16_t https_port = 443;

bool is_dns_label(std::string_view text) {
  return !text.empty() && text.front() != '-' && text.back() != '-' &&
         text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string_view::npos;
}

}  // namespace

HomeLabel label_of(const NodeId& home) {
  HomeLabel label;
  std::copy_n(home.bytes.begin(), HomeLabel::size, label.bytes.begin());
  return label;
}

bool is_domain(std::string_view text) {
  if (text.size() > domain_bytes_max) {
    return false;
  }
  for (auto dot = text.find('.'); dot != std::string_view::npos; dot = text.find('.')) {
    if (!is_dns_label(text.substr(0, dot))) {
      return false;
    }
    text.remove_prefix(dot + 1);
  }
  return is_dns_label(text) && text.find_first_not_of("0123456789") != std::string_view::npos;
}

std::string host_name_of(const NodeId& home, std::string_view domain) {
  std::string name;
  std::uint32_t bits = 0;
  unsigned count = 0;
  for (const auto byte : label_of(home).bytes) {
    bits = (bits << 8U) | byte;
    for (count += 8; count >= 5; count -= 5) {
      name += base32_digits[(bits >> (count - 5)) & 31U];
    }
  }
  name += base32_digits[(bits << (5 - count)) & 31U];
  return name.append(".").append(domain);
}

std::string url_of(const NodeId& home, const EdgeService& service) {
  const auto port = service.port == https_port ? "" : ":" + std::to_string(service.port);
  return "https://" + host_name_of(home, service.domain) + port;
}

std::optional<HomeLabel> label_in(std::string_view host, std::string_view domain) {
  if (host.size() != label_characters + 1 + domain.size() || host[label_characters] != '.' ||
      !host.ends_with(domain)) {
    return std::nullopt;
  }
  HomeLabel label;
  std::size_t filled = 0;
  std::uint32_t bits = 0;
  unsigned count = 0;
  for (const char character : host.substr(0, label_characters)) {
    const auto digit = base32_digits.find(character);
    if (digit == std::string_view::npos) {
      return std::nullopt;
    }
    bits = (bits << 5U) | static_cast<std::uint32_t>(digit);
    count += 5;
    if (count >= 8) {
      count -= 8;
      label.bytes.at(filled++) = static_cast<std::uint8_t>(bits >> count);
    }
  }
  const bool has_zero_padding = (bits & ((1U << count) - 1)) == 0;
  return has_zero_padding ? std::optional(label) : std::nullopt;
}

}  // namespace hearth::edge
