#pragma once
// How far a person's device, or a gateway, has verified its account's chain: the file `chain` in
// its folder, one line of account, length and hash. A directory that tells less, or something else,
// is noticed.

#include "messages/base/result.hpp"
#include "nodes/common/account/directory_session.hpp"

#include <filesystem>

namespace hearth::cli {

/// What the folder keeps, and how it keeps what comes. Errors: `not_readable`, `message_malformed`.
[[nodiscard]] Result<ChainMemory> chain_memory_in(const std::filesystem::path& folder);

/// What `keep` of that memory does, without its message on stderr. Errors: those of writing.
[[nodiscard]] Result<void> save_chain_pin(const std::filesystem::path& folder,
                                          const chain::ChainPin& pin);

}  // namespace hearth::cli
