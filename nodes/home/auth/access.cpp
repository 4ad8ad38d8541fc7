#include "nodes/home/auth/access.hpp"

#include "messages/base/check.hpp"
#include "messages/base/text.hpp"
#include "messages/seal/digest.hpp"
#include "nodes/common/http/problem.hpp"
#include "nodes/common/http/text.hpp"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace hearth::gateway {

namespace {

BytesView bytes_of(std::string_view text) {
  return {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()};
}

bool equal(std::string_view left, std::string_view right) {
  return seal::equal_in_constant_time(bytes_of(left), bytes_of(right));
}

std::string cookie_value_of(const std::string& token, const seal::SecretKey& secret) {
  return to_text(seal::mac(secret, bytes_of("hearth login cookie 1 " + token)));
}

}  // namespace

std::vector<std::string> cookies_named(const http::Request& request, std::string_view name) {
  std::vector<std::string> values;
  const auto field = request.fields.find("cookie").value_or("");
  for (const auto cookie : split(field, ';')) {
    const auto pair = http::trimmed(cookie);
    const auto equals = pair.find('=');
    if (equals != std::string_view::npos && pair.substr(0, equals) == name) {
      values.emplace_back(pair.substr(equals + 1));
    }
  }
  return values;
}

Access::Access(std::string token, const seal::SecretKey& secret, std::uint16_t port)
    : token_(std::move(token)),
      cookie_name_(fmt::format("hearth_{}", port)),
      cookie_value_(cookie_value_of(token_, secret)),
      page_key_(to_text(seal::mac(secret, bytes_of("hearth page key 1 " + token_)))) {
  HEARTH_CHECK(!token_.empty());
}

bool Access::is_token(std::string_view text) const {
  return equal(text, token_);
}

AccessVerdict Access::judge(const http::Request& request) const {
  const auto verdict = judge_page_file(request);
  if (verdict != AccessVerdict::allowed || request.fields.find("authorization")) {
    return verdict;
  }
  const auto key = request.fields.find("hearth-page-key");
  if (!key) {
    return AccessVerdict::nothing_shown;
  }
  return equal(*key, page_key_) ? AccessVerdict::allowed : AccessVerdict::wrong;
}

AccessVerdict Access::judge_page_file(const http::Request& request) const {
  if (const auto shown = request.fields.find("authorization")) {
    const auto space = std::min(shown->find(' '), shown->size());
    const auto scheme = ascii_lower(std::string_view{*shown}.substr(0, space));
    const auto token = http::trimmed(std::string_view{*shown}.substr(space));
    return scheme == "bearer" && is_token(token) ? AccessVerdict::allowed : AccessVerdict::wrong;
  }
  return judge_cookies(request);
}

AccessVerdict Access::judge_cookies(const http::Request& request) const {
  auto verdict = AccessVerdict::nothing_shown;
  for (const auto& value : cookies_named(request, cookie_name_)) {
    if (equal(value, cookie_value_)) {
      return AccessVerdict::allowed;
    }
    verdict = AccessVerdict::wrong;
  }
  return verdict;
}

std::string Access::delete_cookie() const {
  return fmt::format("{}=; Path=/; Max-Age=0; HttpOnly; SameSite=Strict", cookie_name_);
}

std::string Access::set_cookie() const {
  return fmt::format("{}={}; Path=/; HttpOnly; SameSite=Strict", cookie_name_, cookie_value_);
}

http::Response Access::refuse(AccessVerdict verdict) {
  const bool wrong = verdict == AccessVerdict::wrong;
  auto response =
      wrong ? http::problem(401, "token_wrong", "This token or cookie is not of this gateway.")
            : http::problem(401, "token_missing",
                            "Send the gateway's token as Authorization: Bearer.");
  response.fields.add("www-authenticate", wrong ? "Bearer realm=\"hearth\", error=\"invalid_token\""
                                                : "Bearer realm=\"hearth\"");
  return response;
}

}  // namespace hearth::gateway
