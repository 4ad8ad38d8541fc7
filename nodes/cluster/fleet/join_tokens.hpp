#pragma once

#include "messages/base/result.hpp"
#include "messages/seal/identity.hpp"
#include "nodes/cluster/fleet/fleet_options.hpp"

#include <vector>

namespace hearth::cli {

/// Reads up to 8 tokens of 32 to 256 printable ASCII characters, separated by white space or
/// commas, and returns their keys in order. `#` starts a comment.
/// Errors: `value_invalid`, and those of files. No detail repeats a token.
[[nodiscard]] Result<std::vector<seal::SecretKey>> read_join_tokens(const TokenSource& source);

}  // namespace hearth::cli
