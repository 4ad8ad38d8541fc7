#pragma once
// Turns the paths and queries of the library routes into questions.

#include "messages/base/result.hpp"
#include "messages/home/list_messages.hpp"
#include "nodes/common/http/router.hpp"
#include "nodes/common/http/uri.hpp"

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hearth::gateway {

/// Error: `home_unknown`.
[[nodiscard]] Result<NodeId> home_of(const http::PathValues& values);
/// Error: `item_unknown`.
[[nodiscard]] Result<ItemId> item_of(const std::string& text);
/// The `folders` that a checked body gives a person. The list is empty for `everything`, and there
/// is none if the body gives neither. Error: `value_invalid`.
[[nodiscard]] Result<std::optional<std::vector<ItemId>>> person_folders(const nlohmann::json& body);
/// The error for a request that needs either some folders or the word for the whole library.
[[nodiscard]] Error folders_or_everything();
/// The number called `name`, or zero if it is absent. Error: `value_invalid`.
[[nodiscard]] Result<std::uint32_t> number_in(const http::Query& query, std::string_view name,
                                              std::uint32_t least, std::uint32_t most);
/// The flag called `name`, or false if it is absent. Error: `value_invalid`.
[[nodiscard]] Result<bool> flag_in(const http::Query& query, std::string_view name);
/// Reads a text such as "artist,-date". Error: `value_invalid`.
[[nodiscard]] Result<std::vector<home::SortKey>> sort_keys_of(std::string_view text);

// Errors: `value_invalid`, `cursor_invalid`, `item_unknown`, `not_found` for an unknown view.
[[nodiscard]] Result<home::BrowseItems> browse_question(const http::Request& request,
                                                        const http::PathValues& values);
[[nodiscard]] Result<home::SearchItems> search_question(const http::Request& request,
                                                        const http::PathValues& values);

}  // namespace hearth::gateway
