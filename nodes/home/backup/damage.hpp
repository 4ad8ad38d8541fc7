#pragma once
// Tells the owner of a home that cannot start what is damaged, and which command mends it.

#include "messages/base/result.hpp"

#include <filesystem>
#include <optional>
#include <string>

namespace hearth::backup {

struct Damage {
  std::string cause;
  std::string remedy;            ///< With what it loses.
  bool is_self_mending = false;  ///< The next start repairs it.
};

/// Reads all of the stopped home in `data`, and changes nothing. Nothing if it finds no damage, or
/// no stopped home that this user may read.
[[nodiscard]] std::optional<Damage> find_damage(const std::filesystem::path& data);

/// `error`, with which the home in `data` has ended, and the remedy if damage may be the cause.
[[nodiscard]] Error with_damage_remedy(Error error, const std::filesystem::path& data);

/// Finishes an interrupted restore. Call it before anything else reads `data`. Errors: `not_found`
/// if the home has lost its keys, for which it must not get new ones; those of writing.
[[nodiscard]] Result<void> prepare_start(const std::filesystem::path& data);

}  // namespace hearth::backup
