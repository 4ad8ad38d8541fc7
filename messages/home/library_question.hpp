#pragma once

#include "messages/base/special_members.hpp"
#include "messages/home/access_commands.hpp"
#include "messages/home/library_answer.hpp"
#include "messages/home/list_messages.hpp"
#include "messages/home/personal_commands.hpp"

#include <variant>

namespace hearth::home {

/// Everything that a library can be asked, over a session or inside the home's process.
struct LibraryQuestion : std::variant<BrowseItems, SearchItems, ShowItem, StartRescan, ShowScan,
                                      FindFolder, PersonalChange, AccessQuestion> {
  using variant::variant;
  HEARTH_DECLARE_SPECIAL_MEMBERS(LibraryQuestion);
};

}  // namespace hearth::home
