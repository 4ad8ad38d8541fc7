#include "nodes/home/jellyfin/parameters.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"
#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace hearth::jellyfin {

std::map<std::string, std::string> read_authorization(std::string_view header) {
  const auto take_until = [&header](char end) {
    const auto taken = header.substr(0, header.find(end));
    header.remove_prefix(std::min(header.size(), taken.size() + 1));
    return http::trimmed(taken);
  };
  std::map<std::string, std::string> values;
  const auto scheme = ascii_lower(take_until(' '));
  while ((scheme == "mediabrowser" || scheme == "emby") && !header.empty()) {
    const auto name = ascii_lower(take_until('='));
    header = http::trimmed(header);
    const bool is_quoted = header.starts_with('"');
    header.remove_prefix(is_quoted ? 1 : 0);
    std::string value(take_until(is_quoted ? '"' : ','));
    if (is_quoted) {
      take_until(',');  // Roku does not escape the quote in a name such as 55" TV.
    }
    std::ranges::replace(value, '+', ' ');
    values[name] = percent_decoded(value, BadEscape::keep).value_or("");
  }
  return values;
}

const Json& member_of(const Json& object, std::string_view name) {
  static const Json absent;
  const auto lower = [](char c) { return ascii_lower(c); };
  for (auto each = object.begin(); object.is_object() && each != object.end(); ++each) {
    if (std::ranges::equal(each.key(), name, {}, lower, lower)) {
      return *each;
    }
  }
  return absent;
}

std::string text_of(const Json& value) {
  if (value.is_string()) {
    return value.get<std::string>();
  }
  return value.is_null() ? "" : input::dump_json(value);
}

std::optional<double> number_of(std::string_view text) {
  double value = 0;
  const auto* end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, value);
  return read.ec == std::errc() && read.ptr == end && std::isfinite(value) ? std::optional(value)
                                                                           : std::nullopt;
}

Words words_of(std::string_view text) {
  auto words = split_at_any(text, ",|");
  for (auto& word : words) {
    word = ascii_lower(http::trimmed(word));
  }
  std::erase(words, "");
  return words;
}

bool has_word(const Words& words, std::string_view word) {
  return std::ranges::find(words, word) != words.end();
}

Parameters::Parameters(const http::Request& request) {
  read_query(request.query);
  if (!request.body.empty()) {
    auto parsed = input::parse_json<Json>(request.body);
    if (parsed && (parsed.value().is_object() || parsed.value().is_null())) {
      body_ = std::move(parsed.value());
    } else {
      reject("the body " + (parsed ? "is no JSON object" : parsed.error().detail));
    }
  }
  const auto field = [&request](const char* name) {
    return request.fields.find(name).value_or("");
  };
  client_ = read_authorization(field("authorization"));
  client_.merge(read_authorization(field("x-emby-authorization")));
  auto& token = client_["token"];
  for (const auto& other :
       {field("x-emby-token"), field("x-mediabrowser-token"), text("ApiKey"), text("api_key")}) {
    if (token.empty()) {
      token = other;
    }
  }
}

void Parameters::read_query(std::string query) {
  std::ranges::replace(query, '+', ' ');
  for (const auto& entry : split_at_any(query, "&")) {
    const auto name = entry.substr(0, entry.find('='));
    const auto value = percent_decoded(entry.substr(std::min(name.size() + 1, entry.size())));
    if (!value || !is_utf8(*value)) {
      reject("the query is not percent-encoded UTF-8");
    } else if (auto& known = values_[ascii_lower(name)]; !value->empty() && known != *value) {
      known.append(known.empty() ? "" : ",").append(*value);
    }
  }
}

void Parameters::set(std::string_view name, std::string value) {
  values_[ascii_lower(name)] = std::move(value);
}

std::string Parameters::text(std::string_view name) const {
  const auto found = values_.find(ascii_lower(name));
  if (found != values_.end() && !found->second.empty()) {
    return found->second;
  }
  const auto& member = member_of(body_, name);
  if (!member.is_array()) {
    return text_of(member);
  }
  std::string joined;
  for (const auto& each : member) {
    joined.append(joined.empty() ? "" : ",").append(text_of(each));
  }
  return joined;
}

std::optional<std::int64_t> Parameters::number(std::string_view name) {
  constexpr double magnitude_max = 1e18;
  const auto given = text(name);
  if (const auto value = number_of(given); value && std::abs(*value) <= magnitude_max) {
    return static_cast<std::int64_t>(*value);
  }
  if (!given.empty()) {
    reject(std::string(name) + " must be a number");
  }
  return std::nullopt;
}

std::uint32_t Parameters::count(std::string_view name, std::uint32_t otherwise) {
  const auto value = number(name).value_or(otherwise);
  if (value < 0) {
    reject(std::string(name) + " must not be negative");
  }
  return static_cast<std::uint32_t>(std::clamp<std::int64_t>(value, 0, INT32_MAX));
}

std::optional<bool> Parameters::flag(std::string_view name) {
  const auto given = ascii_lower(text(name));
  if (given == "true" || given == "false") {
    return given == "true";
  }
  if (!given.empty()) {
    reject(std::string(name) + " must be true or false");
  }
  return std::nullopt;
}

void Parameters::reject(std::string why) {
  error_ = error_.value_or(Error{ErrorCode::value_invalid, std::move(why)});
}

}  // namespace hearth::jellyfin
