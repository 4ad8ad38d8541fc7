#include "nodes/common/http/problem.hpp"

#include "storage/input/bounded_json.hpp"

#include <nlohmann/json.hpp>

namespace hearth::http {

Response problem(unsigned status, std::string_view code, std::string_view detail) {
  const nlohmann::ordered_json body{{"type", std::string{"urn:hearth:problem:"}.append(code)},
                                    {"title", reason_of(status)},
                                    {"status", status},
                                    {"detail", detail},
                                    {"code", code}};
  Response response;
  response.status = status;
  response.fields.add("content-type", "application/problem+json");
  response.fields.add("cache-control", "no-store");
  response.body = input::dump_json(body);
  return response;
}

unsigned status_of(ErrorCode error) {
  switch (error) {
    case ErrorCode::item_unknown:
    case ErrorCode::home_unknown:
    case ErrorCode::account_unknown:
    case ErrorCode::device_unknown:
    case ErrorCode::share_unknown:
    case ErrorCode::folder_unknown:
    case ErrorCode::pairing_unknown:
    case ErrorCode::not_found: return 404;
    case ErrorCode::item_gone:
    case ErrorCode::account_closed: return 410;
    case ErrorCode::item_changed:
    case ErrorCode::device_exists:
    case ErrorCode::in_use: return 409;
    case ErrorCode::value_invalid:
    case ErrorCode::cursor_invalid: return 400;
    case ErrorCode::range_invalid: return 416;
    case ErrorCode::login_needed: return 401;
    case ErrorCode::account_suspended:
    case ErrorCode::not_allowed: return 403;
    case ErrorCode::too_many_attempts:
    case ErrorCode::quota_exceeded:
    case ErrorCode::limit_reached: return 429;
    case ErrorCode::not_convertible: return 422;
    case ErrorCode::home_outdated:
    case ErrorCode::converter_missing: return 501;
    case ErrorCode::store_unavailable:
    case ErrorCode::item_unavailable: return 503;
    case ErrorCode::object_damaged:
    case ErrorCode::chain_forked: return 502;
    case ErrorCode::timed_out: return 504;
    case ErrorCode::disk_full: return 507;
    default: break;
  }
  switch (kind_of(error)) {
    case ErrorKind::transient: return 503;
    case ErrorKind::malformed: return 502;
    default: return 500;
  }
}

Response problem_of(const Error& error) {
  auto response =
      problem(status_of(error.code), name_of(error.code),
              error.detail.empty() ? explanation_of(error.code) : std::string_view(error.detail));
  if (kind_of(error.code) == ErrorKind::transient) {
    response.fields.add("retry-after", "2");
  }
  return response;
}

}  // namespace hearth::http
