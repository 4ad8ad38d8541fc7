#include "actors/library/marks/personal_data.hpp"

#include "actors/library/marks/entry_origins.hpp"
#include "actors/library/marks/personal_checks.hpp"
#include "messages/base/invariant.hpp"
#include "messages/base/names.hpp"
#include "messages/home/personal_changed.hpp"

#include <range/v3/range/conversion.hpp>
#include <range/v3/view/map.hpp>

#include <algorithm>
#include <utility>

namespace hearth::home {

namespace {

/// Whether `event` is a caller's command as it is, or one that had no effect.
bool is_command(const PersonalChanged& event) {
  return event.is<NothingChanged>() ||
         std::visit([]<class Event>(const Event&) { return LoggedCommand<Event>; }, event.what);
}

Error too_many_entries() {
  return {ErrorCode::value_invalid, "a list holds at most 10000 items: give fewer"};
}

Result<void> check_queue(const SaveQueue& queue) {
  if (queue.items.size() > playlist_items_max) {
    return too_many_entries();
  }
  HEARTH_TRY(queue.app.empty() ? Result<void>() : check_new_name(queue.app));
  if (queue.index != 0 && queue.index >= queue.items.size()) {
    return Error{ErrorCode::value_invalid, "index is past the end of the queue: count from 0"};
  }
  return {};
}

void apply_edit(Playlist& playlist, const PlaylistEdit& edit) {
  playlist.comment = edit.comment.value_or(playlist.comment);
  playlist.rules = edit.rules.value_or(playlist.rules);
  playlist.is_shared = edit.sets_sharing ? edit.is_shared : playlist.is_shared;
}

}  // namespace

void merge_marks(PersonalMarks& marks, const PersonalMarks& other, std::uint64_t play_count) {
  if (marks.favourite_at_ms == 0 ||
      (other.favourite_at_ms != 0 && other.favourite_at_ms < marks.favourite_at_ms)) {
    marks.favourite_at_ms = other.favourite_at_ms;
  }
  if (other.played_at_ms > marks.played_at_ms) {
    marks.played_at_ms = other.played_at_ms;
    marks.position_ms = other.position_ms;
  }
  if (!marks.is_rated && other.is_rated) {
    marks.rating = other.rating;
    marks.is_rated = true;
  }
  marks.is_hidden = marks.is_hidden || other.is_hidden;
  marks.play_count = static_cast<std::uint32_t>(std::min<std::uint64_t>(play_count, UINT32_MAX));
}

PersonalData::PersonalData(PersonalAccount stored)
    : queue_(std::move(stored.queue)),
      languages_(std::move(stored.languages)),
      recent_changes_(std::move(stored.recent_changes)),
      revision_(stored.revision),
      taste_revision_(stored.revision),
      has_all_origins_(stored.has_all_origins) {
  for (const auto& each : stored.successions) {
    successions_.put(each);
  }
  for (const auto& entry : stored.history) {
    history_.add(entry);
  }
  stamps_.add(stored.stamps);
  for (const auto& [item, marked] : stored.marks) {
    marks_.emplace(item, marked);
  }
  for (auto& playlist : stored.playlists) {
    const auto id = playlist.id;
    playlists_.emplace(id, std::move(playlist));
  }
}

PersonalAccount PersonalData::snapshot(const AccountId& account) const {
  PersonalAccount stored{account, {}, {}, queue_, recent_changes_, revision_, languages_};
  stored.stamps = stamps_.all();
  stored.successions = successions_.all() | ranges::views::values | ranges::to<std::vector>();
  stored.has_all_origins = has_all_origins_;
  stored.history = history_.entries();
  for (const auto& [item, marked] : marks_) {
    stored.marks.push_back({item, marked});
  }
  for (const auto& [id, playlist] : playlists_) {
    stored.playlists.push_back(playlist);
  }
  return stored;
}

bool PersonalData::has_applied(const ChangeId& id) const {
  return std::ranges::find(recent_changes_, id) != recent_changes_.end() ||
         stamps_.find(MarkAspect::play, ItemId{id.bytes}) != nullptr;
}

Result<void> PersonalData::check(const PersonalChanged& event) const {
  if (event.id.is_zero() && is_command(event)) {
    return Error{ErrorCode::value_invalid, "the change has no id"};
  }
  const Overloaded check_event{
      [&](const LoggedMark auto& mark) { return check_marks({{mark.item}}); },
      [&](const OneOf<MarksReplaced, MarksImported> auto& each) { return check_marks(each.marks); },
      [&](const OneOf<CreatePlaylist, EditPlaylist> auto& command) {
        const auto named = check_new_name(command.name);
        return named ? check_playlist(event) : named;
      },
      [&](const OneOf<ReplaceEntries, AppendEntries, DeletePlaylist> auto&) {
        return check_playlist(event);
      },
      [](const SaveQueue& queue) { return check_queue(queue); },
      [](const OneOf<NothingChanged, ItemsRelinked, LanguagesSet, PlaylistFollowed,
                     HistoryForgotten, AccountErased> auto&) { return Result<void>(); }};
  return std::visit(check_event, event.what);
}

Result<void> PersonalData::check_marks(const std::vector<MarkedItem>& changed) const {
  // A film's other versions and deleted episodes count too. A longer record could not be read.
  if (changed.size() > playlist_items_max) {
    return Error{ErrorCode::value_invalid,
                 "one change marks at most 10000 files: mark the folders or seasons in it instead"};
  }
  const auto added = std::ranges::count_if(
      changed, [this](const MarkedItem& each) { return !marks_.contains(each.item); });
  if (marks_.size() + static_cast<std::size_t>(added) > personal_items_max) {
    return Error{ErrorCode::value_invalid, "an account marks at most 250000 items of a home"};
  }
  return {};
}

Result<void> PersonalData::check_playlist(const PersonalChanged& event) const {
  const auto subject = playlist_of(event);
  const bool creates = event.is<CreatePlaylist>();
  const auto edit = edit_of(event);
  auto own = entries_of(event).size();
  if (own > playlist_items_max) {
    return too_many_entries();
  }
  if (creates && playlists_.size() >= playlists_max) {
    return Error{ErrorCode::value_invalid, "an account has at most 1000 playlists: delete one"};
  }
  if (!creates && !playlists_.contains(subject)) {
    return Error{ErrorCode::item_unknown,
                 "your account has no playlist with this id; playlist files are edited on disk"};
  }
  const bool is_smart = creates ? edit.rules.has_value() : !playlists_.at(subject).rules.empty();
  if (is_smart ? own != 0 : edit.rules.has_value()) {
    return Error{ErrorCode::value_invalid,
                 "a playlist has either rules or entries of its own: create another one"};
  }
  HEARTH_TRY(check_edit(edit));
  std::size_t others = 0;
  for (const auto& [id, playlist] : playlists_) {
    if (id != subject) {
      others += playlist.items.size();
    } else if (event.is<AppendEntries>()) {
      own += playlist.items.size();
    }
  }
  if (own > playlist_items_max || own + others > personal_items_max) {
    return Error{ErrorCode::value_invalid,
                 "a playlist holds at most 10000 items, and all together 250000: remove some"};
  }
  return {};
}

void PersonalData::remember(const ChangeId& id) {
  if (recent_changes_.size() == recent_changes_max) {
    recent_changes_.erase(recent_changes_.begin());
  }
  recent_changes_.push_back(id);
}

/// Replay applies one event. `subject` is the playlist that a caller changes by it.
struct PersonalData::Replay {
  PersonalData& data;
  ItemId subject;
  std::int64_t at_ms;
  bool is_late;

  void operator()(const NothingChanged& /*event*/) const {}

  void operator()(const AddFavourite& command) const {
    if (auto& since = data.marks_[command.item].favourite_at_ms; since == 0) {
      since = std::max<std::int64_t>(at_ms, 1);
    }
  }
  void operator()(const RemoveFavourite& command) const {
    auto marks = data.marks_of(command.item);
    marks.favourite_at_ms = 0;
    store(command.item, marks);
  }
  /// A play that is reported late is counted, but does not overwrite a newer position or date.
  void operator()(const CountPlay& play) const {
    auto& marks = data.marks_[play.item];
    ++marks.play_count;
    if (!is_late || at_ms >= marks.played_at_ms) {
      marks.position_ms = play.keeps_position ? marks.position_ms : 0;
      marks.played_at_ms = at_ms;
    }
  }
  void operator()(const SetPosition& place) const {
    auto marks = data.marks_of(place.item);
    marks.position_ms = place.position_ms;
    marks.played_at_ms = at_ms;
    store(place.item, marks);
  }
  void operator()(const MarksReplaced& event) const {
    for (const auto& [item, marks] : event.marks) {
      store(item, marks);
    }
    data.successions_.put(event.succession);
  }
  void operator()(const MarksImported& event) const {
    for (const auto& [item, marks] : event.marks) {
      auto& own = data.marks_[item];
      merge_marks(own, marks, std::max(own.play_count, marks.play_count));
    }
  }
  void operator()(const ItemsRelinked& event) const { data.relink(event.relinks); }

  void operator()(const CreatePlaylist& command) const {
    const Playlist created{subject, trimmed_name(command.name), command.items, at_ms};
    apply_edit(data.playlists_.try_emplace(subject, created).first->second, command.edit);
  }
  void operator()(const EditPlaylist& command) const {
    auto edited = data.playlists_[subject];
    edited.name = trimmed_name(command.name);
    store(std::move(edited), command.edit);
  }
  void operator()(const ReplaceEntries& command) const {
    auto edited = data.playlists_[subject];
    replace_entries(edited, command.items);
    store(std::move(edited), command.edit);
  }
  void operator()(const AppendEntries& command) const {
    auto edited = data.playlists_[subject];
    edited.items.insert(edited.items.end(), command.items.begin(), command.items.end());
    store(std::move(edited), command.edit, command.origin == PlaylistOrigin::own);
  }
  void operator()(const DeletePlaylist& /*command*/) const {
    data.playlists_.erase(subject);
    data.marks_.erase(subject);
  }
  void operator()(const SaveQueue& queue) const {
    data.queue_ = {queue.items, queue.index, queue.position_ms, at_ms, queue.app, queue.list};
  }
  void operator()(const PlaylistFollowed& event) const {
    data.playlists_.erase(event.playlist.id);
    if (!event.playlist.items.empty()) {
      data.playlists_.emplace(event.playlist.id, event.playlist);
    }
  }

  void operator()(const LanguagesSet& event) const { data.languages_ = event.languages; }
  void operator()(const HistoryForgotten& /*event*/) const {}  // `apply` does that for any event.
  void operator()(const AccountErased& /*event*/) const {
    data = PersonalData(PersonalAccount{.revision = data.revision_, .has_all_origins = true});
  }

  void store(const ItemId& item, const PersonalMarks& marks) const {
    if (marks == PersonalMarks{}) {
      data.marks_.erase(item);
    } else {
      data.marks_[item] = marks;
    }
  }

  void store(Playlist edited, const PlaylistEdit& edit, bool is_dated = true) const {
    auto& stored = data.playlists_[subject];
    apply_edit(edited, edit);
    // Apps compare `changed_at_ms` in whole seconds, so an edit must move it to a later second.
    if (is_dated && edited != stored) {
      const auto last_s = std::max(stored.changed_at_ms, stored.created_at_ms) / 1000;
      edited.changed_at_ms = std::max(at_ms, (last_s + 1) * 1000);
    }
    stored = std::move(edited);
  }
};

void PersonalData::apply(const PersonalChanged& event) {
  stamps_.add(event.stamps);
  history_.add(event.noted);
  if (!event.forgotten.empty()) {
    history_.forget(event.forgotten);
  }
  // The id is kept to detect a retry. An import needs none, because repeating it adds nothing.
  if (is_command(event) ||
      (!event.id.is_zero() && event.is<MarksReplaced, LanguagesSet, HistoryForgotten>())) {
    remember(event.id);
  }
  revision_ += event.is<SetPosition>() ? 0U : 1U;

  const Replay replay{*this, playlist_of(event), event.at_ms, event.made_at_ms != 0};
  std::visit(replay, event.what);
  for (const auto& each : event.further) {
    std::visit(replay, each);
  }

  const auto playlist = playlists_.find(replay.subject);
  const bool edits_rules = playlist != playlists_.end() && !playlist->second.rules.empty();
  if (!edits_rules && !event.is<SaveQueue, SetPosition, PlaylistFollowed>()) {
    taste_revision_ = revision_;
  }
  HEARTH_SLOW_INVARIANT(std::ranges::all_of(playlists_, [](const auto& each) {
    return each.second.origins.size() <= each.second.items.size();
  }));
}

void PersonalData::relink(const std::vector<Relink>& relinks) {
  std::map<ItemId, Relink> by_former;
  for (const auto& each : relinks) {
    const auto& [from, to, kind] = each;
    by_former.emplace(from, each);
    if (kind == RelinkKind::renamed) {
      successions_.rename(from, to);
    }
    if (const auto taken = marks_.extract(from)) {
      auto& marks = marks_[to];
      merge_marks(marks, taken.mapped(),
                  std::uint64_t{marks.play_count} + taken.mapped().play_count);
    }
  }
  for (auto& [id, playlist] : playlists_) {
    relink_entries(playlist, by_former, revision_);
  }
  for (auto& id : queue_.items) {
    const auto found = by_former.find(id);
    id = found == by_former.end() ? id : found->second.to;
  }
  history_.relink(by_former);
}

PersonalMarks PersonalData::marks_of(const ItemId& id) const {
  const auto found = marks_.find(id);
  return found == marks_.end() ? PersonalMarks{} : found->second;
}

bool PersonalData::is_empty() const {
  return marks_.empty() && playlists_.empty() && queue_ == PlayQueue{} &&
         languages_ == Languages{} && history_.entries().empty();
}

std::vector<ItemId> PersonalData::referenced() const {
  auto ids = marks_ | ranges::views::keys | ranges::to<std::vector>();
  for (const auto& [id, playlist] : playlists_) {
    ids.insert(ids.end(), playlist.items.begin(), playlist.items.end());
  }
  for (const auto& [former, succession] : successions_.all()) {
    ids.push_back(former);
    std::ranges::transform(succession.heirs, std::back_inserter(ids), &Heir::id);
  }
  std::ranges::sort(ids);
  ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  return ids;
}

}  // namespace hearth::home
