#include "actors/library/changes/late_changes.hpp"

#include "actors/library/changes/history_records.hpp"
#include "actors/library/lists/film_marks.hpp"
#include "actors/library/lists/history_lists.hpp"
#include "actors/library/marks/personal_data.hpp"
#include "messages/home/personal_changed.hpp"
#include "messages/seal/digest.hpp"

#include <algorithm>
#include <string_view>

namespace hearth::home {

namespace {

bool is_same_device(const ChangeId& one, const ChangeId& other) {
  return std::ranges::equal(one.view().first(change_device_bytes),
                            other.view().first(change_device_bytes));
}

/// Returns the id under which the last change of one `field` of `owner` is stamped, with the aspect
/// `position`. `owner` is a playlist, a film or series, or zero for the account's languages.
ItemId field_subject(const ItemId& owner, std::string_view field) {
  Bytes input(ItemId::size + field.size());
  std::ranges::copy(field, std::ranges::copy(owner.bytes, input.begin()).out);
  return seal::digest_as<ItemId>(input);
}

}  // namespace

ChangeOrder::ChangeOrder(const PersonalChange& wanted, PersonalChanged& event,
                         const LibraryItems& items)
    : wanted_(wanted), event_(event), items_(items) {
  if (wanted.made_at_ms > 0) {
    event.at_ms = std::min(event.at_ms, wanted.made_at_ms);
  }
}

ItemId stamp_subject(const LibraryItems& items, MarkAspect aspect, const ItemId& item) {
  if (const auto book = aspect == MarkAspect::position ? book_of(items, item) : no_slot;
      book != no_slot) {
    return items.groups().at(book).id;
  }
  const auto ref = items.find(item);
  return ref ? items.id(listed_for_marks(items, *ref)) : item;
}

ChangeStamp playlist_stamp(const ItemId& playlist, const ChangeId& id, std::int64_t at_ms) {
  return {MarkAspect::position, field_subject(playlist, "any"), at_ms, id};
}

const ChangeStamp* ChangeOrder::later_stamp(MarkAspect aspect, const ItemId& subject) const {
  const auto* last = items_.view().personal().stamps().find(aspect, subject);
  return wanted_.made_at_ms > 0 && last != nullptr && last->at_ms > event_.at_ms ? last : nullptr;
}

bool ChangeOrder::claim(MarkAspect aspect, const ItemId& item) {
  const auto subject = stamp_subject(items_, aspect, item);
  if (const auto* last = later_stamp(aspect, subject)) {
    if (!is_same_device(last->change, wanted_.id)) {
      return false;
    }
    // A device sends its own changes in order, so this one wins even if its clock went back.
    event_.at_ms = last->at_ms;
  }
  event_.stamps.push_back({aspect, subject, event_.at_ms, wanted_.id});
  return true;
}

bool ChangeOrder::claim_field(const ItemId& owner, std::string_view field) {
  return claim(MarkAspect::position, field_subject(owner, field));
}

/// Whether to count a reported play. A late one counts, unless the item was marked unwatched since.
bool ChangeOrder::admit_play(const ItemId& item) {
  claim(MarkAspect::position, item);
  const bool is_latest = claim(MarkAspect::watched, item);
  event_.stamps.push_back(applied_stamp(wanted_.id, event_.at_ms));
  const auto ref = items_.find(item);
  return is_latest || (ref && items_.marks(*ref).play_count != 0);
}

Result<bool> ChangeOrder::admit_to_playlist(PersonalChange& change) {
  const auto playlist = change.target();
  event_.stamps.push_back(applied_stamp(wanted_.id, event_.at_ms));
  if (!items_.view().personal().playlists().contains(playlist)) {
    return true;  // A later check says why the caller cannot change it.
  }
  const Error changed_since{ErrorCode::item_changed, "the playlist has changed"};
  if (!claim_field(playlist, "any") && change.is<DeletePlaylist>()) {
    return changed_since;
  }
  // An addition always applies. A replacement with a revision has been compared with that already.
  const auto* replace = change.as<ReplaceEntries>();
  if (change.is<ReplaceEntries, AppendEntries>() && !claim_field(playlist, "entries") &&
      replace != nullptr && replace->revision == 0) {
    return changed_since;
  }
  auto* edit = change.edit();
  if (edit == nullptr) {
    return true;
  }
  if (edit->comment && !claim_field(playlist, "comment")) {
    edit->comment.reset();
  }
  if (edit->rules && !claim_field(playlist, "rules")) {
    edit->rules.reset();
  }
  // Taking a playlist away from the family is a revocation, which is never too late.
  if (edit->sets_sharing && !claim_field(playlist, "sharing") && edit->is_shared) {
    edit->sets_sharing = false;
    edit->is_shared = false;
  }
  auto* named = std::get_if<EditPlaylist>(&change.command);
  if (named == nullptr) {
    return true;
  }
  if (!named->name.empty() && !claim_field(playlist, "name")) {
    named->name.clear();
  }
  // An edit that was empty from the start goes on, to be refused.
  return change == wanted_ || !named->name.empty() || *edit != PlaylistEdit{};
}

bool ChangeOrder::admit_languages(Languages& languages) {
  if (languages.chosen.empty()) {  // This replaces both languages, and forgets all chosen tracks.
    return claim_field({}, "sound") && claim_field({}, "subtitles") && claim_field({}, "reset");
  }
  if (const auto* reset = later_stamp(MarkAspect::position, field_subject({}, "reset"));
      reset != nullptr && !is_same_device(reset->change, wanted_.id)) {
    return false;
  }
  // A choice of a track is also one of a language, which a choice in another film may overrule.
  auto& tracks = languages.chosen.front();
  const auto& now = items_.view().personal().languages();
  if (tracks.sound != 0 && !claim_field(tracks.work, "sound")) {
    tracks.sound = 0;
  }
  if (tracks.sound != 0 && !claim_field({}, "sound")) {
    languages.sound = now.sound;
  }
  if (tracks.subtitles != 0 && !claim_field(tracks.work, "subtitles")) {
    tracks.subtitles = 0;
  }
  if (tracks.subtitles != 0 && !claim_field({}, "subtitles")) {
    languages.subtitles = now.subtitles;
  }
  return true;
}

Result<bool> ChangeOrder::admit(PersonalChange& change) {
  using Admitted = Result<bool>;
  const auto item = subject_of(wanted_);
  const Overloaded admit_command{
      [&](const OneOf<AddFavourite, RemoveFavourite> auto&) -> Admitted {
        return claim(MarkAspect::favourite, item);
      },
      [&](const SetRating&) -> Admitted { return claim(MarkAspect::rating, item); },
      [&](const OneOf<SetPosition, SaveQueue> auto&) -> Admitted {
        return claim(MarkAspect::position, item);
      },
      [&](const OneOf<HideSeries, UnhideSeries> auto&) -> Admitted {
        return claim(MarkAspect::watched, item);
      },
      [&](const CountPlay&) -> Admitted { return admit_play(item); },
      [&](const SetLanguages&) -> Admitted {
        return admit_languages(std::get<SetLanguages>(change.command).languages);
      },
      [&](const CreatePlaylist&) { return admit_to_playlist(change); },
      [&](const PlaylistCommand auto&) { return admit_to_playlist(change); },
      // These are decided for each file or history entry.
      [](const OneOf<SetWatched, SetUnwatched, RestoreProgress, UndoChange, ForgetHistory> auto&)
          -> Admitted { return true; },
      [](const ImportCommand auto&) -> Admitted { return true; }};
  return std::visit(admit_command, wanted_.command);
}

bool note_overruled_queue(const PersonalChange& change, PersonalChanged& event,
                          const LibraryItems& items) {
  const auto* saved = change.as<SaveQueue>();
  if (saved == nullptr || saved->index >= saved->items.size()) {
    return false;
  }
  const auto list = with_its_list(*saved, items).list;
  const auto& history = items.view().personal().history();
  const HistoryStep* playing = nullptr;  // The queue that had been started last by then.
  for (const auto& entry : history.entries()) {
    if (starts_queue(entry) && entry.step.at_ms <= event.at_ms &&
        (playing == nullptr || entry.step.at_ms >= playing->at_ms)) {
      playing = &entry.step;
    }
  }
  if (playing != nullptr && (list.is_zero() ? std::ranges::contains(saved->items, playing->item)
                                            : list == playing->list)) {
    return false;
  }
  event.id = change.id;
  event.stamps = {applied_stamp(change.id, event.at_ms)};
  event.noted = {.step = {.id = change.id,
                          .at_ms = event.at_ms,
                          .kind = HistoryKind::start,
                          .item = saved->items[saved->index],
                          .list = list},
                 .tv = items.view().tv()};
  fit_into_history(event, history);
  return true;
}

}  // namespace hearth::home
