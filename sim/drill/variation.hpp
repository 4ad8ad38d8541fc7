#pragma once

#include "messages/base/result.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace hearth::drill {

/// Variation gives one key of a drill's file another value.
struct Variation {
  /// Such as "topology.homes", or "method.2.for" in the second fault. Empty: nothing changes.
  std::string key;
  std::string value;  ///< As in TOML, but text needs no quotes.
};

/// Reads "KEY=A,B,C", in which "1..4" stands for four values. Errors: `value_invalid`.
[[nodiscard]] Result<std::vector<Variation>> variations_from(std::string_view text);

struct TomlEntry;
/// Returns why `root` has no place for the key, or nothing.
[[nodiscard]] std::string vary(std::vector<TomlEntry>& root, const Variation& variation);

}  // namespace hearth::drill
