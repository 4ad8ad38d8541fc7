#include "nodes/common/http/host_check.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <charconv>
#include <fmt/format.h>
#include <utility>

namespace hearth::http {

namespace {

/// Characters of uri-host and port (RFC 3986 3.2), without user information.
bool is_authority_char(char c) {
  const char lower = ascii_lower(c);
  return is_digit(c) || (lower >= 'a' && lower <= 'z') ||
         std::string_view{"-._~%!$&'()*+,;=:[]"}.find(c) != std::string_view::npos;
}

/// Where the port begins after the host, or npos. A colon inside brackets is the address's.
std::size_t port_colon(std::string_view authority) {
  const auto bracket = authority.rfind(']');
  return authority.find(':', bracket == std::string_view::npos ? 0 : bracket);
}

bool is_ipv6_literal(const std::string& text) {
  in6_addr address{};
  return ::inet_pton(AF_INET6, text.c_str(), &address) == 1;
}

bool is_lan_literal(const std::string& host) {
  in_addr address{};
  return host.starts_with('[') ? host != "[::1]" && host != "[::]"
                               : ::inet_pton(AF_INET, host.c_str(), &address) == 1 &&
                                     host != "127.0.0.1" && host != "0.0.0.0";
}

bool is_host(const std::string& host) {
  if (host.starts_with('[') && host.ends_with(']')) {
    return is_ipv6_literal(host.substr(1, host.size() - 2));
  }
  return !host.empty() &&
         host.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-._") == std::string::npos;
}

}  // namespace

std::optional<std::string> parse_host_alias(std::string_view text) {
  constexpr std::string_view scheme = "http://";
  auto name = ascii_lower(trimmed(text));
  name.erase(0, name.starts_with(scheme) ? scheme.size() : 0);
  name.erase(name.find_last_not_of('/') + 1);
  if (is_ipv6_literal(name)) {
    return fmt::format("[{}]", name);
  }
  const auto colon = port_colon(name);
  if (!is_host(name.substr(0, colon))) {
    return std::nullopt;
  }
  if (colon == std::string::npos) {
    return name;
  }
  std::uint16_t port = 0;
  const auto* end = name.data() + name.size();
  if (std::from_chars(name.data() + colon + 1, end, port).ptr != end || port == 0) {
    return std::nullopt;
  }
  return fmt::format("{}:{}", name.substr(0, colon), port);
}

HostCheck::HostCheck(std::string_view host, std::uint16_t port, const HostAliases& aliases)
    : setting_(aliases.setting) {
  const bool is_v6 = host.find(':') != std::string_view::npos;
  const auto written = is_v6 ? fmt::format("[{}]", host) : std::string{host};
  auto names = aliases.names;
  names.insert(names.begin(), {ascii_lower(written), "localhost"});
  for (const auto& name : names) {
    auto authority =
        port_colon(name) == std::string::npos ? fmt::format("{}:{}", name, port) : name;
    if (std::find(authorities_.begin(), authorities_.end(), authority) == authorities_.end()) {
      authorities_.push_back(std::move(authority));
    }
  }
}

std::string HostCheck::refusal() const {
  auto offered = authorities_;
  // The second is localhost, which does not reach a server that is bound to a LAN address.
  if (offered.size() > 1 && is_lan_literal(offered[0].substr(0, port_colon(offered[0])))) {
    offered.erase(offered.begin() + 1);
  }
  return fmt::format("This host is not served here. Use {}{}{}.", fmt::join(offered, " or "),
                     setting_.empty() ? "" : ", or add the HOST:PORT that you used to ", setting_);
}

HostVerdict HostCheck::judge(std::string_view authority) const {
  if (!std::all_of(authority.begin(), authority.end(), is_authority_char)) {
    return HostVerdict::malformed;
  }
  auto wanted = ascii_lower(authority);
  const auto colon = port_colon(wanted);
  if (colon == std::string::npos || colon + 1 == wanted.size()) {
    wanted = fmt::format("{}:80", wanted.substr(0, colon));
  } else if (!all_digits(std::string_view{wanted}.substr(colon + 1))) {
    return HostVerdict::malformed;
  }
  const bool known =
      std::find(authorities_.begin(), authorities_.end(), wanted) != authorities_.end();
  return known ? HostVerdict::served : HostVerdict::not_served;
}

bool HostCheck::own_origin(std::string_view origin) const {
  constexpr std::string_view scheme = "http://";
  return ascii_lower(origin.substr(0, scheme.size())) == scheme &&
         judge(origin.substr(std::min(scheme.size(), origin.size()))) == HostVerdict::served;
}

}  // namespace hearth::http
