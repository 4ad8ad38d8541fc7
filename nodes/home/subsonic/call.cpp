#include "nodes/home/subsonic/call.hpp"

#include "messages/base/text.hpp"
#include "nodes/common/http/text.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <algorithm>
#include <chrono>

namespace hearth::subsonic {

namespace {

constexpr std::size_t users_max = 4096;
constexpr std::size_t callback_bytes_max = 128;

bool is_callback_name(std::string_view name) {
  const auto is_allowed = [](char c) {
    const char lower = ascii_lower(c);
    return (lower >= 'a' && lower <= 'z') || http::is_digit(c) || c == '_' || c == '$' || c == '.';
  };
  return !name.empty() && name.size() <= callback_bytes_max && !http::is_digit(name.front()) &&
         std::all_of(name.begin(), name.end(), is_allowed);
}

/// Some apps post a form without naming its type, or JSON under the type of a form.
bool has_form(const http::Request& request) {
  const auto type = ascii_lower(request.fields.find("content-type").value_or(""));
  return request.method == "POST" && !request.body.starts_with('{') &&
         (type.empty() || type.starts_with("application/x-www-form-urlencoded"));
}

unsigned http_status_for(FailureCode code) {
  switch (code) {
    case FailureCode::wrong_credentials:
    case FailureCode::wrong_api_key: return 401;
    case FailureCode::not_authorized: return 403;
    case FailureCode::not_found: return 404;
    default: return 400;
  }
}

}  // namespace

std::int64_t unix_now_ms() {
  return wall_now().time_since_epoch().count();
}

Call::Call(std::shared_ptr<ServiceState> service, http::ExchangePtr exchange)
    : service_(std::move(service)), exchange_(std::move(exchange)) {
  const auto& request = exchange_->request();
  parameters_.parse(request.query);
  if (has_form(request)) {
    parameters_.parse(request.body);
  }
  const auto format = ascii_lower(parameters_.text("f"));
  if (format == "json" || format == "jsonp") {
    format_ = Format::json;
  } else if (parameters_.text("c").starts_with("DSub")) {
    format_ = Format::xml_without_contributors;
  }
  if (format == "jsonp" && is_callback_name(parameters_.text("callback"))) {
    jsonp_callback_ = parameters_.text("callback");
  } else if (format == "jsonp") {
    parameters_.require("callback");
    parameters_.reject(FailureCode::generic, "The callback must be a JavaScript function's name.");
  }
}

UserState& Call::user_state() {
  auto& users = service_->users;
  const std::pair key{caller_.home, caller_.user};
  if (users.size() >= users_max && !users.contains(key)) {
    users.clear();
  }
  return users[key];
}

Result<void> Call::check_parameters() {
  if (const auto& failure = parameters_.failure()) {
    return refuse(failure->code, failure->message);
  }
  return {};
}

Error Call::refuse(FailureCode code, std::string message, unsigned http_status) {
  refusal_ = Failure{code, std::move(message), http_status};
  return {ErrorCode::value_invalid, refusal_->message};
}

Task<home::Item> Call::show_named(std::string_view parameter,
                                  bool (*is_expected)(const home::Item&)) {
  const auto id = parameters_.id(parameter);
  co_await check_parameters();
  auto item = co_await library().show(id);
  if (!is_expected(item)) {
    co_return refuse(FailureCode::not_found, "This id belongs to another kind of item.");
  }
  co_return item;
}

Element Call::envelope(std::string_view status) const {
  auto root = element();
  root.optional_text("xmlns", format_ != Format::json ? "http://subsonic.org/restapi" : "")
      .text("status", status)
      .text("version", "1.16.1")
      .text("type", "hearth")
      .text("serverVersion", service_->server_version)
      .flag("openSubsonic", true);
  return root;
}

Answer Call::ok(std::string_view name, Element body) const {
  return std::move(envelope("ok").child(name, std::move(body)));
}

Answer Call::ok(std::string_view name, ElementList members) const {
  return ok(name, std::move(element().list(std::move(members))));
}

void Call::finish(Result<Answer> answer) {
  if (!answer) {
    const auto failure = refusal_ ? *refusal_ : failure_of(answer.error());
    auto error = element();
    error.number("code", static_cast<std::uint64_t>(failure.code)).text("message", failure.message);
    const bool needs_status = fails_by_status_ && failure.http_status == 200;
    send(envelope("failed").child("error", error),
         needs_status ? http_status_for(failure.code) : failure.http_status);
  } else if (auto& document = answer.value()) {
    send(std::move(*document), 200);
  }
}

Failure Call::failure_of(const Error& error) const {
  Failure failure{FailureCode::generic,
                  error.detail.empty() ? std::string(explanation_of(error.code)) : error.detail};
  if (media::is_missing(error)) {
    failure = {FailureCode::not_found, "No item has this id: refresh the app's library."};
  } else if (error.code == ErrorCode::not_allowed) {
    failure.code = FailureCode::not_authorized;
  } else if (error.code == ErrorCode::too_many_attempts) {
    failure.http_status = 429;
  } else if (fails_by_status_) {
    failure.http_status = 503;
  }
  return failure;
}

http::Fields Call::common_fields() const {
  http::Fields fields;
  fields.add("x-content-type-options", "nosniff");
  // Credentials are parameters and never cookies, so a foreign page gains nothing that it lacks.
  if (exchange_->request().is_secure || exchange_->request().is_lan) {
    fields.add("access-control-allow-origin", "*");
  }
  return fields;
}

void Call::send(Element root, unsigned http_status) {
  http::Response response{http_status, common_fields(), {}};
  response.fields.add("cache-control", "no-store");
  if (http_status == 429) {
    response.fields.add("retry-after", "60");
  } else if (http_status == 405) {
    response.fields.add("allow", "GET, HEAD, POST, OPTIONS");
  }
  auto& body = response.body;
  if (format_ != Format::json) {
    response.fields.add("content-type", "text/xml; charset=utf-8");
    body = R"(<?xml version="1.0" encoding="UTF-8"?>)";
    std::move(root).write("subsonic-response", body);
  } else {
    const bool is_script = !jsonp_callback_.empty();
    response.fields.add("content-type", is_script ? "application/javascript; charset=utf-8"
                                                  : "application/json; charset=utf-8");
    body.append(jsonp_callback_).append(is_script ? "(" : "").append(R"({"subsonic-response":)");
    std::move(root).write({}, body);
    body.append(is_script ? "});" : "}");
  }
  exchange_->respond(std::move(response));
}

}  // namespace hearth::subsonic
