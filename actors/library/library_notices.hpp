#pragma once

#include "actors/library/entries/library_caller.hpp"
#include "actors/library/library_ports.hpp"
#include "messages/base/result.hpp"
#include "messages/home/personal_commands.hpp"

#include <optional>

namespace hearth::home {

/// What the node is told of a `change` that was answered with `changed`: a play that has been
/// counted for the first time, or the current entry of a saved queue.
[[nodiscard]] std::optional<PersonalNotice> notice_of(const PersonalChange& change,
                                                      bool is_new_play,
                                                      const Result<ItemsPage>& changed,
                                                      const LibraryCaller& caller);

}  // namespace hearth::home
