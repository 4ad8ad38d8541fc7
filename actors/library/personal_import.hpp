#pragma once

#include "actors/library/personal_library.hpp"

#include <optional>
#include <vector>

namespace hearth::home {

/// Returns the record that adds to `data` what it lacks of an import, or nothing if it lacks
/// nothing. So an import can be repeated. `ids` are those of `wanted.imported` at this home.
[[nodiscard]] std::optional<PersonalChanged> import_event(const ChangePersonal& wanted,
                                                          const std::vector<ItemId>& ids,
                                                          const LibraryCaller& caller,
                                                          const PersonalData& data);

}  // namespace hearth::home
