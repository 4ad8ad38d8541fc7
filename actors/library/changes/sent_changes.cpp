#include "actors/library/changes/sent_changes.hpp"

#include "actors/library/changes/late_changes.hpp"
#include "actors/library/entries/library_caller.hpp"
#include "actors/library/lists/film_marks.hpp"
#include "actors/library/lists/series_progress.hpp"
#include "actors/library/marks/personal_data.hpp"
#include "actors/library/names/film_names.hpp"
#include "messages/home/views.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <vector>

namespace hearth::home {

namespace {

/// The device's part of a sent change's id is this, and then the start of the sender's account.
constexpr std::string_view sent_prefix = "sent";

bool was_sent(const ChangeId& id) {
  return std::ranges::equal(id.view().first(sent_prefix.size()), sent_prefix);
}

/// Whether the place in `item` was last changed by the caller. One without a stamp counts as such.
bool has_own_place(const LibraryItems& items, const ItemId& item) {
  const auto* stamp = items.view().personal().stamps().find(
      MarkAspect::position, stamp_subject(items, MarkAspect::position, item));
  return stamp == nullptr || !was_sent(stamp->change);
}

/// Returns the files of the series or the book that `ref` is or belongs to. Empty for a film.
std::vector<Slot> files_of_work(const LibraryItems& items, Ref ref) {
  if (!ref.is_entry()) {
    return ref.is_group() ? episodes_in(items.groups(), ref.slot()) : std::vector<Slot>();
  }
  if (const auto book = book_of(items, items.id(ref)); book != no_slot) {
    return items.groups().files(book);
  }
  if (film_facts(items.store().at(ref.slot())).role != VideoRole::episode) {
    return {};
  }
  const auto season = items.groups().group_of(items.index().cards().lead_of(ref.slot()));
  return episodes_in(items.groups(), series_holding(items.groups(), season));
}

}  // namespace

ChangeId sent_change_id(ChangeId random, const AccountId& sender) {
  std::ranges::copy(sender.view().first(change_device_bytes - sent_prefix.size()),
                    std::ranges::copy(sent_prefix, random.bytes.begin()).out);
  return random;
}

bool is_sent_into_begun_work(const PersonalChange& change, const LibraryItems& items) {
  if (!was_sent(change.id)) {
    return false;
  }
  if (const auto& queue = items.view().personal().queue(); change.is<SaveQueue>()) {
    return (queue.index != 0 || queue.position_ms != 0) &&
           has_own_place(items, view_id(View::queue));
  }
  const auto* set = change.as<SetLanguages>();
  const bool has_tracks = set != nullptr && !set->languages.chosen.empty();
  const auto ref = items.find(has_tracks ? set->languages.chosen.front().work : change.target());
  if (!ref) {
    return false;
  }
  const auto is_begun = [&items](Slot slot) {
    const auto& id = items.store().at(slot).id;
    const auto file = items.find(id);
    const auto marks = file ? items.marks(*file) : PersonalMarks{};
    return (marks.position_ms != 0 || marks.play_count != 0) && has_own_place(items, id);
  };
  return (items.marks(*ref).position_ms != 0 && has_own_place(items, items.id(*ref))) ||
         std::ranges::any_of(files_of_work(items, *ref), is_begun);
}

Languages languages_after(const PersonalChange& change, const PersonalData& data) {
  const auto& given = change.as<SetLanguages>()->languages;
  if (given.chosen.empty()) {
    return given;
  }
  auto languages = data.languages();
  auto tracks = given.chosen.front();
  // A sender's languages apply to the work that was sent, and to no other.
  if (!was_sent(change.id)) {
    languages.sound = tracks.sound != 0 ? given.sound : languages.sound;
    languages.subtitles = tracks.subtitles != 0 ? given.subtitles : languages.subtitles;
  }
  auto& chosen = languages.chosen;
  if (const auto last = std::ranges::find(chosen, tracks.work, &ChosenTracks::work);
      last != chosen.end()) {
    tracks.sound = tracks.sound != 0 ? tracks.sound : last->sound;
    tracks.subtitles = tracks.subtitles != 0 ? tracks.subtitles : last->subtitles;
    chosen.erase(last);
  }
  chosen.insert(chosen.begin(), tracks);
  chosen.resize(std::min(chosen.size(), chosen_tracks_max));
  return languages;
}

std::map<AccountId, PersonalChange> forgetting_at_tvs(
    const PersonalChange& wanted, const LibraryCaller& caller,
    const std::map<AccountId, PersonalData>& accounts) {
  const auto* command = wanted.as<ForgetHistory>();
  // Only the household can send to its TVs, and a TV forgets only what was done on it.
  if (command == nullptr || !caller.family || !caller.tv.is_zero()) {
    return {};
  }
  std::set<ItemId> forgotten_items;
  const auto own = accounts.find(caller.account);
  for (const auto& id : command->changes) {
    if (const auto* entry = own == accounts.end() ? nullptr : own->second.history().find(id)) {
      forgotten_items.insert(entry->step.item);
    }
  }
  std::map<AccountId, PersonalChange> changes;
  for (const auto& [account, data] : accounts) {
    ForgetHistory sent;
    for (const auto& entry : data.history().entries()) {
      if (entry.step.id == sent_change_id(entry.step.id, caller.account) &&
          !is_clearing_before(wanted, entry.step) &&
          (command->is_all || forgotten_items.contains(entry.step.item))) {
        sent.changes.push_back(entry.step.id);
      }
    }
    if (!sent.changes.empty() && account != caller.account) {
      changes[account] = {sent, wanted.id};
    }
  }
  return changes;
}

}  // namespace hearth::home
