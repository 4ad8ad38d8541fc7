#pragma once

#include "messages/base/result.hpp"
#include "nodes/common/support/text/tolerant_json.hpp"

#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

namespace hearth::outside {

using Json = nlohmann::json;

using tolerant::list_in;
using tolerant::member_of;
using tolerant::number_in;
using tolerant::text_in;

/// Null unless the file has an object of version 1.
[[nodiscard]] Json load_versioned(const std::filesystem::path& file);
/// Errors: those of `save_choice`.
[[nodiscard]] Result<void> save_versioned(const std::filesystem::path& file, Json object);

/// Returns a key or token as it was pasted, without the spaces, quotes or scheme around it.
/// Error: `value_invalid`, which names `what` and not the text.
[[nodiscard]] Result<std::string> read_credential(std::string_view typed, std::string_view what);

}  // namespace hearth::outside
