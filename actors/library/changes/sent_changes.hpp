#pragma once
// What a phone plays on the household's TV is also recorded for the TV's own person, so that the TV
// can continue it. The id of such a "sent" change says so and names its sender. Change stamps and
// history entries keep that id, and therefore tell sent progress from the person's own.

#include "messages/home/personal_commands.hpp"

#include <map>

namespace hearth::home {

class LibraryItems;
class PersonalData;
struct LibraryCaller;

/// Makes the `random` id that of a change that `sender` has sent.
[[nodiscard]] ChangeId sent_change_id(ChangeId random, const AccountId& sender);

/// Whether `change` was sent, and concerns a film, series, book or queue that the caller has begun.
[[nodiscard]] bool is_sent_into_begun_work(const PersonalChange& change, const LibraryItems& items);

/// Returns the languages of `data` after `change`, which must be a `SetLanguages`.
[[nodiscard]] Languages languages_after(const PersonalChange& change, const PersonalData& data);

/// If `wanted` forgets history, returns for each other account the change that forgets what
/// `caller` has sent there: all of it, or the entries about the same items.
[[nodiscard]] std::map<AccountId, PersonalChange> forgetting_at_tvs(
    const PersonalChange& wanted, const LibraryCaller& caller,
    const std::map<AccountId, PersonalData>& accounts);

}  // namespace hearth::home
