#pragma once
// The key that exports are sealed to. Its secret half is a key file like that of a node
// (docs/dev/formats/identity.md) and stays away from the cluster; the public half is a line of
// text.

#include "messages/base/ids.hpp"
#include "messages/base/result.hpp"

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace hearth::cli::exports {

/// "hearth-export-key-1 KEY CHECK", with the end of the line.
[[nodiscard]] std::string key_text(const ExchangeKey& key);
/// Nothing: it is none, or was changed.
[[nodiscard]] std::optional<ExchangeKey> read_key_text(std::string_view text);

/// Errors: `value_invalid`: it is no public key; those of reading.
[[nodiscard]] Result<ExchangeKey> load_public_key(const std::filesystem::path& path);

}  // namespace hearth::cli::exports
