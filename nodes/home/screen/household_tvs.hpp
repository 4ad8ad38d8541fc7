#pragma once
// The household's own TVs. Each is a grant that the home stores, and a screen while it is on.

#include "messages/home/access_commands.hpp"
#include "nodes/home/screen/screen_service.hpp"

#include <optional>
#include <string>
#include <vector>

namespace hearth::screen {

struct TvWish {
  std::string code;
  std::string name;
  std::string person;  ///< Whose folders and history the TV's remote control uses.
  /// Of a person who is new, and empty for the whole library. One who exists keeps theirs.
  std::optional<std::vector<ItemId>> folders;
  bool is_same_person = false;  ///< As in `home::SetPerson`.
};

/// Errors: those of `ScreenPolicy::find_household_tv` and of `AccessQuestion`, and `value_invalid`
/// if the folders are missing, or are not those that the person has.
Task<home::Grant> add_household_tv(ScreenService& screens, const home::Grant& login,
                                   const TvWish& wish);
/// Also those that are off.
Task<std::vector<home::Grant>> list_household_tvs(ScreenService& screens);
/// Errors: `not_found`, `not_allowed`.
Task<home::Grant> remove_household_tv(ScreenService& screens, const home::Grant& login,
                                      const home::GrantId& id);
/// `command` is `home::ListViewers`, `AddViewer` or `RemoveViewer`.
Task<std::vector<home::Grant>> ask_about_viewers(ScreenService& screens, const home::Grant& login,
                                                 const home::AccessCommand& command);
/// Trades a TV's token for the secret of a screen. Error: `login_needed` if it does not hold.
Task<std::string> sign_in_household_tv(ScreenService& screens, const std::string& token,
                                       home::Network from);

}  // namespace hearth::screen
