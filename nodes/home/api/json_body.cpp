#include "nodes/home/api/json_body.hpp"

#include "storage/input/bounded_json.hpp"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <limits>
#include <nlohmann/json.hpp>

namespace hearth::gateway {

namespace {

/// What `value` should have been, or nothing if it has the type.
std::string_view type_mismatch(const nlohmann::json& value, JsonMember::Type type) {
  const auto is_text = [](const nlohmann::json& each) { return each.is_string(); };
  switch (type) {
    case JsonMember::Type::text: return is_text(value) ? "" : "a string";
    case JsonMember::Type::flag: return value.is_boolean() ? "" : "true or false";
    case JsonMember::Type::number:
      return value.is_number_unsigned() &&
                     value.get<std::uint64_t>() <= std::numeric_limits<std::uint32_t>::max()
                 ? ""
                 : "an integer from 0 to 4294967295";
    case JsonMember::Type::integer:
      return value.is_number_integer() &&
                     std::abs(value.get<double>()) <= std::numeric_limits<std::int32_t>::max()
                 ? ""
                 : "an integer from -2147483647 to 2147483647";
    case JsonMember::Type::objects:
      return value.is_array() && std::ranges::all_of(value, &nlohmann::json::is_object)
                 ? ""
                 : "an array of objects";
    case JsonMember::Type::object: return value.is_object() ? "" : "an object";
    case JsonMember::Type::texts: break;
  }
  return value.is_array() && std::all_of(value.begin(), value.end(), is_text)
             ? ""
             : "an array of strings";
}

}  // namespace

Result<void> check_members(const nlohmann::json& object, std::span<const JsonMember> members) {
  for (const auto& [name, value] : object.items()) {
    const auto member = std::ranges::find(members, std::string_view(name), &JsonMember::name);
    if (member == members.end()) {
      return Error{
          ErrorCode::value_invalid,
          fmt::format("\"{}\" in the body is not known here: see /api/v1/openapi.json", name)};
    }
    if (const auto wanted = type_mismatch(value, member->type); !wanted.empty()) {
      return Error{ErrorCode::value_invalid, fmt::format("\"{}\" must be {}", name, wanted)};
    }
  }
  for (const auto& member : members) {
    if (member.is_required && !object.contains(member.name)) {
      return Error{ErrorCode::value_invalid, fmt::format("the body needs \"{}\"", member.name)};
    }
  }
  return {};
}

Result<nlohmann::json> json_body(const http::Request& request,
                                 std::span<const JsonMember> members) {
  auto parsed = input::parse_json<nlohmann::json>(
      request.body.empty() ? std::string_view("{}") : std::string_view(request.body));
  if (!parsed || !parsed.value().is_object()) {
    return Error{ErrorCode::value_invalid,
                 "the body is not a JSON object" + (parsed ? "" : ": it " + parsed.error().detail)};
  }
  auto body = std::move(parsed.value());
  HEARTH_TRY(check_members(body, members));
  return body;
}

Result<nlohmann::json> json_body(const http::Request& request,
                                 std::initializer_list<JsonMember> members) {
  return json_body(request, std::span(members.begin(), members.size()));
}

}  // namespace hearth::gateway
