#pragma once

#include "actors/directory/account_rows.hpp"
#include "messages/base/names.hpp"

#include <string>
#include <vector>

namespace hearth::directory {

/// The keys to look up, in order, for an account name that somebody typed. The exact spelling comes
/// first, because older accounts may have outer spaces or invisible characters in their names.
[[nodiscard]] inline std::vector<ClaimKey> claims_on_typed_name(const std::string& typed) {
  std::vector<ClaimKey> keys{claim_on_name(typed)};
  if (const auto visible = visible_name(typed); visible != typed) {
    keys.push_back(claim_on_name(visible));
  }
  return keys;
}

}  // namespace hearth::directory
