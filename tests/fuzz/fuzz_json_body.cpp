// Any bytes as the JSON body of a request. Our reader must agree with nlohmann's own.

#include "messages/base/check.hpp"
#include "nodes/home/api/playback_request.hpp"
#include "nodes/home/subsonic/client_info.hpp"
#include "storage/input/bounded_json.hpp"

#include <cstddef>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <string_view>

namespace fuzz_json_body {

using namespace hearth;

namespace {

/// Puts the children of `text` together again.
nlohmann::json from_children(std::string_view text, bool is_array) {
  auto whole = is_array ? nlohmann::json::array() : nlohmann::json::object();
  for (input::JsonChildren children(text); const auto child = children.next();) {
    (is_array ? whole.emplace_back() : whole[child->name]) = nlohmann::json::parse(child->value);
  }
  return whole;
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  const auto ordered = input::parse_json<nlohmann::ordered_json>(text);
  HEARTH_CHECK(ordered.ok() == input::check_json(text).ok());
  if (ordered) {
    const auto theirs = nlohmann::json::parse(text);
    HEARTH_CHECK(nlohmann::json(ordered.value()) == theirs);
    HEARTH_CHECK(input::json_or_null<nlohmann::json>(text) == theirs);
    HEARTH_CHECK(!theirs.is_structured() || from_children(text, theirs.is_array()) == theirs);
  }
  http::Request request;
  request.body = text;
  static_cast<void>(gateway::playback_request(request));
  static_cast<void>(subsonic::read_client_info(text));
  return 0;
}

}  // namespace fuzz_json_body
