#include "nodes/common/client/api_client.hpp"

#include "messages/base/names.hpp"
#include "messages/base/text.hpp"
#include "nodes/common/client/http_transfer.hpp"
#include "nodes/common/support/program/exit_code.hpp"
#include "nodes/common/support/text/terminal.hpp"
#include "storage/input/bounded_json.hpp"

#include <fmt/format.h>
#include <iterator>
#include <utility>

namespace hearth::cli {

namespace {

constexpr Millis budget{30'000};
constexpr std::size_t answer_bytes_max = 64U << 20U;
constexpr std::uint16_t error_numbers_end = 500;

ErrorCode code_named(const std::string& name) {
  for (std::uint16_t number = 100; number < error_numbers_end; ++number) {
    if (const auto code = error_code_from(number);
        static_cast<std::uint16_t>(code) == number && name_of(code) == name) {
      return code;
    }
  }
  return ErrorCode::none;
}

ErrorCode code_of_status(unsigned status) {
  switch (status) {
    case 401:
    case 403: return ErrorCode::not_allowed;
    case 404: return ErrorCode::not_found;
    case 410: return ErrorCode::item_gone;
    case 416: return ErrorCode::range_invalid;
    case 503: return ErrorCode::overloaded;
    case 504: return ErrorCode::timed_out;
    default: return ErrorCode::message_malformed;
  }
}

const Json& field_of(const Json& json, const char* name) {
  static const Json nothing;
  const auto found = json.is_object() ? json.find(name) : json.end();
  return found == json.end() ? nothing : *found;
}

}  // namespace

std::string text_at(const Json& json, const char* name) {
  const auto& field = field_of(json, name);
  return field.is_string() ? field.get<std::string>() : std::string{};
}

std::uint64_t number_at(const Json& json, const char* name) {
  const auto& field = field_of(json, name);
  return field.is_number_unsigned() ? field.get<std::uint64_t>() : 0;
}

bool flag_at(const Json& json, const char* name) {
  const auto& field = field_of(json, name);
  return field.is_boolean() && field.get<bool>();
}

Json list_at(const Json& json, const char* name) {
  const auto& field = field_of(json, name);
  return field.is_array() ? field : Json::array();
}

Error error_of_problem(unsigned status, const std::string& body) {
  const auto problem = input::json_or_null<Json>(body);
  const auto code = code_named(text_at(problem, "code"));
  auto detail = text_at(problem, "detail");
  return {code == ErrorCode::none ? code_of_status(status) : code,
          detail.empty() ? fmt::format("the gateway answered {}", status) : std::move(detail)};
}

Result<Json> ApiClient::send(const char* method, const std::string& path,
                             const Json& content) const {
  TransferRequest request;
  request.method = method;
  request.url = connection_.gateway + "/api/v1" + path;
  request.token = connection_.token;
  request.budget = budget;
  if (!content.is_null()) {
    request.json_body = input::dump_json(content);
  }
  const auto answer = transfer_whole(std::move(request), answer_bytes_max);
  if (!answer) {
    return answer.error();
  }
  const auto& [head, body] = answer.value();
  if (head.status / 100 != 2) {
    auto error = error_of_problem(head.status, body);
    // Commands send only members that this release knows.
    if (error.detail.contains("in the body is not known")) {
      error.detail = outdated_api;
    }
    return error;
  }
  if (!head.unrecorded.empty()) {
    write_stderr(fmt::format(
        "note: this has taken effect, but is not yet recorded in the home's {}. Check that disk: "
        "until it answers, an older copy of the home could undo this.\n",
        printable(head.unrecorded)));
  }
  auto json = head.status == 204 ? Json::object() : input::json_or_null<Json>(body);
  if (json.is_null()) {
    return Error{ErrorCode::message_malformed, "the gateway did not answer JSON"};
  }
  return json;
}

namespace {

bool is_shared(const Json& home) {
  return home.is_object() && home.contains("owner");
}

/// Ids: own homes come before shared ones of the same name.
std::vector<std::string> homes_named(const Json& homes, const std::string& wanted) {
  std::vector<std::pair<std::string, const Json*>> spellings;
  for (const auto& home : homes) {
    if (text_at(home, "id") == name_key(wanted)) {
      return {text_at(home, "id")};
    }
    const auto name = text_at(home, "name");
    spellings.emplace_back(name, &home);
    if (is_shared(home)) {
      spellings.emplace_back(name + '@' + text_at(home["owner"], "name"), &home);
    }
  }
  std::vector<std::string> own;
  std::vector<std::string> shared;
  for (const auto& [spelling, home] :
       match_by_name(spellings, wanted, [](const auto& each) { return each.first; })) {
    (is_shared(*home) ? shared : own).push_back(text_at(*home, "id"));
  }
  return own.empty() ? shared : own;
}

/// An own one if there is any; empty: none is online.
std::string usable_home(const Json& homes) {
  std::string shared;
  for (const auto& home : homes) {
    const bool is_usable = homes.size() == 1 || flag_at(home, "online");
    if (is_usable && !is_shared(home)) {
      return text_at(home, "id");
    }
    if (is_usable && shared.empty()) {
      shared = text_at(home, "id");
    }
  }
  return shared;
}

}  // namespace

Result<std::string> choose_home(const Json& homes, const std::string& wanted) {
  const auto named = wanted.empty() ? std::vector{usable_home(homes)} : homes_named(homes, wanted);
  if (named.size() > 1) {
    return Error{ErrorCode::value_invalid,
                 fmt::format("\"{}\" is {} homes: give NAME@ACCOUNT, or the id of one", wanted,
                             named.size())};
  }
  auto chosen = named.empty() ? std::string() : named.front();
  if (chosen.empty()) {
    return wanted.empty() && !homes.empty()
               ? Error{ErrorCode::home_offline, "no home is online"}
               : Error{ErrorCode::home_unknown,
                       wanted.empty()
                           ? "no home is connected: a new home or share takes some "
                             "seconds to appear; `hearth doctor` tells more"
                           : "no home is called " + wanted + "; `hearth homes` lists them"};
  }
  return chosen;
}

Result<std::string> choose_home(const ApiClient& api, const std::string& wanted) {
  const auto answer = api.get("/homes");
  return answer ? choose_home(list_at(answer.value(), "homes"), wanted) : answer.error();
}

Result<Json> all_pages(const ApiClient& api, const std::string& path, const std::string& query) {
  Json items = Json::array();
  std::string cursor;
  do {
    auto page = api.get(path + "?limit=500" + (query.empty() ? "" : "&" + query) +
                        (cursor.empty() ? "" : "&cursor=" + percent_encoded(cursor)));
    if (!page) {
      return page;
    }
    auto found = list_at(page.value(), "items");
    std::move(found.begin(), found.end(), std::back_inserter(items));
    cursor = text_at(page.value(), "next");
  } while (!cursor.empty());
  return Json{{"items", std::move(items)}};
}

}  // namespace hearth::cli
