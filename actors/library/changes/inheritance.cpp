#include "actors/library/changes/inheritance.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace hearth::home {

namespace {

/// What the `marks` of the former file say about one heir.
PersonalMarks marks_for_heir(PersonalMarks marks, const Succession& succession, const Heir& heir) {
  auto reached_ms = marks.position_ms;
  if (heir.goes_on && marks.play_count != 0) {  // Its end is only a place in the heir.
    reached_ms = reached_ms == 0 ? succession.length_ms : reached_ms;
    marks.play_count = 0;
  }
  const auto at_ms = reached_ms == 0 ? 0 : static_cast<std::int64_t>(reached_ms) + heir.start_ms;
  const bool is_passed = heir.cut_at_ms && std::cmp_greater_equal(at_ms, *heir.cut_at_ms);
  marks.position_ms = is_passed || at_ms < 0 ? 0 : static_cast<std::uint64_t>(at_ms);
  if (succession.is_book && heir.start_ms < 0) {  // One favourite must not become a hundred.
    marks = {.played_at_ms = marks.played_at_ms, .position_ms = marks.position_ms};
  } else if (is_passed && !succession.is_book) {
    marks.play_count = std::max(marks.play_count, 1U);
  }
  if (succession.heirs.size() > 1 && marks.play_count == 0 && marks.position_ms == 0) {
    marks.played_at_ms = 0;
  }
  return marks;
}

/// The versions of a film count the same plays. Marks that were set together have one time, and
/// the furthest of them counts.
void take_inherited(PersonalMarks& own, const PersonalMarks& inherited) {
  const auto position_ms =
      std::ranges::max(own, inherited, {}, [](const PersonalMarks& marks) {
        return std::tuple(marks.played_at_ms, marks.play_count != 0, marks.position_ms);
      }).position_ms;
  merge_marks(own, inherited, std::max(own.play_count, inherited.play_count));
  own.position_ms = position_ms;
}

void pass_marks(const AccountId& account, const ItemId& former, const Succession& succession,
                PersonalLog& log) {
  const auto& all = log.of(account).marks();
  const auto left = all.find(former);
  if (left == all.end()) {
    return;
  }
  PersonalChanged event{.account = account, .change = {PersonalAction::unfavourite}};
  event.replaced.push_back({former, {}});
  for (const auto& heir : succession.heirs) {
    const auto found = all.find(heir.id);
    auto marks = found == all.end() ? PersonalMarks{} : found->second;
    take_inherited(marks, marks_for_heir(left->second, succession, heir));
    // The first heir takes the former file's room, and the others need some of their own.
    const auto added = event.replaced.size() - 1;
    if (marks != PersonalMarks{} && event.replaced.size() < playlist_items_max &&
        (added == 0 || all.size() + added <= personal_items_max)) {
      event.replaced.push_back({heir.id, marks});
    }
  }
  log.add(event);
}

/// A playlist that would grow beyond a limit keeps its entries, which then lead to one heir each.
void pass_entries(const AccountId& account, const Successions& successions, PersonalLog& log) {
  const auto is_reshaped = [&successions](const ItemId& id) {
    const auto found = successions.find(id);
    return found != successions.end() &&
           (found->second.heirs.size() > 1 || found->second.heirs.front().is_merged);
  };
  for (const auto& [id, playlist] : log.of(account).playlists()) {
    if (std::ranges::none_of(playlist.items, is_reshaped)) {
      continue;
    }
    ChangePersonal change{
        PersonalAction::replace_playlist, id, {}, with_heirs(playlist.items, successions)};
    change.id = {id.bytes};  // A change needs one, and no client repeats this one.
    if (log.of(account).check(change)) {
      log.add({.account = account, .change = std::move(change)});
    }
  }
}

}  // namespace

void pass_to_heirs(const AccountId& account, const Successions& successions, PersonalLog& log) {
  for (const auto& [former, succession] : successions) {
    pass_marks(account, former, succession, log);
  }
  // A playlist file has one entry for each of its lines.
  if (!successions.empty() && account != playlist_files_account) {
    pass_entries(account, successions, log);
  }
}

}  // namespace hearth::home
