#include "nodes/cli/support/typed_account.hpp"

#include "messages/base/limits.hpp"
#include "messages/base/outside_text.hpp"
#include "messages/base/text.hpp"

#include <fmt/format.h>
#include <string>

namespace hearth::cli {
namespace {

using directory::FindSubscriber;
using Meanings = std::vector<FindSubscriber>;

struct TypedUrl {
  bool has_scheme = false;
  std::string host;  ///< In lower case, without a port.
  std::string path;  ///< Without its first slash, its query and its fragment.
};

/// Mail puts brackets or quotes around a URL, and reports of abuse write `[.]` for its dots.
TypedUrl url_in(std::string_view typed) {
  std::string text(trim(typed, " \t\r\n<>\"'"));
  for (auto at = text.find("[.]"); at != std::string::npos; at = text.find("[.]", at)) {
    text.replace(at, 3, ".");
  }
  std::string_view rest(text);
  rest = rest.substr(0, rest.find_first_of("?#"));
  const auto scheme = rest.find("://");
  const bool has_scheme = scheme != std::string_view::npos && scheme < rest.find('/');
  rest.remove_prefix(has_scheme ? scheme + 3 : 0);
  const auto slash = std::min(rest.find('/'), rest.size());
  auto host = rest.substr(0, slash);
  host.remove_prefix(host.rfind('@') + 1);  // Without an `@`, that is 0.
  host = trim(host.substr(0, host.rfind(':')), ".");
  return {has_scheme, ascii_lower(host),
          std::string(rest.substr(std::min(slash + 1, rest.size())))};
}

}  // namespace

Result<Meanings> meaning_as_name(std::string_view typed) {
  if (typed.empty() || typed.size() > limits::name_bytes_max || !is_utf8(typed)) {
    return Error{ErrorCode::value_invalid,
                 "give the account's name, of at most 256 bytes of UTF-8"};
  }
  return Meanings{{.name = std::string(typed)}};
}

Result<Meanings> meanings_of(std::string_view typed, std::string_view domain) {
  const auto url = url_in(typed);
  if (const auto label = edge::label_in(url.host, domain); label && !domain.empty()) {
    return Meanings{{.label = *label}};
  }
  const bool is_site =
      !domain.empty() && (url.host == domain || url.host == fmt::format("www.{}", domain));
  if (const auto name = split(url.path, '/').front(); is_site && !name.empty()) {
    return meaning_as_name(percent_decoded(name, BadEscape::keep).value_or(""));
  }
  const bool is_below = !domain.empty() && url.host.ends_with(fmt::format(".{}", domain));
  if (url.has_scheme || (is_below && !url.path.empty())) {
    return Error{
        ErrorCode::value_invalid,
        fmt::format("{} is not the address of a home of this service, {}. If it is an account's "
                    "name, add --name",
                    mask_controls(url.host),
                    domain.empty() ? "which has no domain"
                                   : fmt::format("which is LABEL.{0} or {0}/NAME", domain))};
  }
  HEARTH_TRY_VALUE(meanings, meaning_as_name(typed));
  const auto word = ascii_lower(trim(typed));
  if (const auto label = edge::label_in(word + ".x", "x")) {
    meanings.push_back({.label = *label});
  }
  if (const auto id = NodeId::parse(word); id && !id->is_zero()) {
    meanings.push_back({.account = AccountId{id->bytes}});
    meanings.push_back({.label = edge::label_of(*id)});
  }
  return std::move(meanings);
}

}  // namespace hearth::cli
