#include "nodes/common/http/public_url.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/host_check.hpp"
#include "nodes/common/http/text.hpp"

#include <charconv>

namespace hearth::http {

Result<PublicUrl> PublicUrl::parse(std::string_view text) {
  constexpr std::string_view scheme = "https://";
  auto rest = ascii_lower(trimmed(text));
  rest.erase(0, rest.starts_with(scheme) ? scheme.size() : 0);
  if (rest.find("://") != std::string::npos) {
    return Error{ErrorCode::value_invalid,
                 "it must begin with https://, because browsers keep a login only over HTTPS"};
  }
  rest.erase(rest.find_last_not_of("/#") + 1);
  if (rest.find_first_of("/?#") != std::string::npos) {
    return Error{ErrorCode::value_invalid,
                 "it cannot have a path: give the home a host name or a port of its own"};
  }
  const auto authority = parse_host_alias(rest);
  if (!authority || authority->find("..") != std::string::npos) {
    return Error{ErrorCode::value_invalid,
                 "give a URL like https://music.example.org or https://example.org:8443, with an "
                 "international name in its xn-- form"};
  }
  PublicUrl url{*authority};
  if (const auto colon = authority->rfind(':');
      colon != std::string::npos && !authority->ends_with(']')) {
    std::from_chars(authority->data() + colon + 1, authority->data() + authority->size(), url.port);
    url.host.resize(colon);
  }
  if (url.host.size() > 1 && url.host.ends_with('.')) {
    url.host.pop_back();
  }
  return url;
}

std::string PublicUrl::authority() const {
  return port == default_port ? host : host + ":" + std::to_string(port);
}

}  // namespace hearth::http
