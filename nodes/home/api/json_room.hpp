#pragma once

#include <cstddef>
#include <nlohmann/json.hpp>

namespace hearth::gateway {

/// An ordered object that outgrows its room copies all its values, however large they are.
[[nodiscard]] inline nlohmann::ordered_json object_with_room(std::size_t fields) {
  auto json = nlohmann::ordered_json::object();
  json.get_ref<nlohmann::ordered_json::object_t&>().reserve(fields);
  return json;
}

}  // namespace hearth::gateway
