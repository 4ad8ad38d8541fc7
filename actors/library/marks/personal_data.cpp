#include "actors/library/marks/personal_data.hpp"

#include "actors/library/marks/entry_origins.hpp"
#include "actors/library/marks/smart_rules.hpp"
#include "messages/base/names.hpp"
#include "messages/base/text.hpp"
#include "messages/home/views.hpp"
#include "messages/seal/digest.hpp"

#include <range/v3/range/conversion.hpp>
#include <range/v3/view/map.hpp>

#include <algorithm>
#include <string_view>
#include <utility>

namespace hearth::home {

namespace {

enum class Target { marks, playlist, queue, several, languages };

Target target_of(PersonalAction action) {
  switch (action) {
    case PersonalAction::favourite:
    case PersonalAction::unfavourite:
    case PersonalAction::count_play:
    case PersonalAction::set_rating:
    case PersonalAction::set_watched:
    case PersonalAction::set_unwatched:
    case PersonalAction::hide_series:
    case PersonalAction::unhide_series:
    case PersonalAction::set_position: return Target::marks;
    case PersonalAction::create_playlist:
    case PersonalAction::rename_playlist:
    case PersonalAction::replace_playlist:
    case PersonalAction::extend_playlist:
    case PersonalAction::delete_playlist: return Target::playlist;
    case PersonalAction::import_marks:
    case PersonalAction::import_playlist:
    case PersonalAction::import_watched:
    case PersonalAction::import_queue: return Target::several;
    case PersonalAction::set_languages: return Target::languages;
    case PersonalAction::set_queue: break;
  }
  return Target::queue;
}

void edit_playlist(Playlist& playlist, const ChangePersonal& change, std::int64_t at_ms) {
  const auto before = playlist;
  if (change.action == PersonalAction::rename_playlist) {
    playlist.name = trimmed_name(change.name);
  } else if (change.action == PersonalAction::replace_playlist) {
    replace_entries(playlist, change.items);
  } else if (change.action == PersonalAction::extend_playlist) {
    playlist.items.insert(playlist.items.end(), change.items.begin(), change.items.end());
  }
  playlist.comment = change.edit.comment.value_or(playlist.comment);
  playlist.rules = change.edit.rules.value_or(playlist.rules);
  playlist.is_shared = change.edit.sets_sharing ? change.edit.is_shared : playlist.is_shared;
  // Apps compare these times in seconds, so each is in a later one, whatever the clock says.
  const bool fills_copy = change.action == PersonalAction::extend_playlist && change.index != 0;
  if (playlist != before && change.action != PersonalAction::create_playlist && !fills_copy) {
    const auto last_s = std::max(before.changed_at_ms, before.created_at_ms) / 1000;
    playlist.changed_at_ms = std::max(at_ms, (last_s + 1) * 1000);
  }
}

bool replaces(const PersonalChanged& event) {
  return !event.replaced.empty() || event.sets_languages;
}

Error too_many_marks() {
  return {ErrorCode::value_invalid, "an account marks at most 250000 items of a home"};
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

ItemId subject_of(const ChangePersonal& change) {
  if (change.action == PersonalAction::create_playlist) {
    constexpr std::string_view purpose = "hearth playlist 1";
    Bytes input(purpose.size() + ChangeId::size);
    std::ranges::copy(change.id.bytes, std::ranges::copy(purpose, input.begin()).out);
    return seal::digest_as<ItemId>(input);
  }
  if (change.action == PersonalAction::set_languages) {
    return view_id(View::films);
  }
  return change.action == PersonalAction::set_queue ? view_id(View::queue) : change.item;
}

bool is_mark(const ChangePersonal& change) {
  return target_of(change.action) == Target::marks;
}

bool is_import(const ChangePersonal& change) {
  return target_of(change.action) == Target::several;
}

Result<void> check_rating(std::uint32_t stars) {
  if (stars > rating_max) {
    return Error{ErrorCode::value_invalid, "a rating is 1 to 5 stars, or 0 for none"};
  }
  return {};
}

Result<void> check_languages(const Languages& languages) {
  if (std::max(languages.sound.size(), languages.subtitles.size()) > language_bytes_max) {
    return Error{ErrorCode::value_invalid,
                 "a language has at most 35 bytes: give a code such as en, deu or pt-BR"};
  }
  return {};
}

Result<void> check_edit(const PlaylistEdit& edit) {
  if (edit.comment &&
      (edit.comment->size() > playlist_comment_bytes_max || !is_utf8(*edit.comment))) {
    return Error{ErrorCode::value_invalid, "a comment is at most 4096 bytes of UTF-8: shorten it"};
  }
  if (edit.rules && edit.rules->size() > playlist_rules_bytes_max) {
    return Error{ErrorCode::value_invalid,
                 "the rules take more than 16 KiB: put them into a media folder as an .nsp file"};
  }
  const auto rules = edit.rules ? parse_smart_rules(*edit.rules) : SmartRules{};
  return rules ? Result<void>() : rules.error();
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
  for (const auto& [item, marked] : marks_) {
    stored.marks.push_back({item, marked});
  }
  for (const auto& [id, playlist] : playlists_) {
    stored.playlists.push_back(playlist);
  }
  return stored;
}

bool PersonalData::has_applied(const ChangePersonal& change) const {
  return std::ranges::find(recent_changes_, change.id) != recent_changes_.end() ||
         stamps_.find(MarkAspect::play, ItemId{change.id.bytes}) != nullptr;
}

Result<void> PersonalData::check(const ChangePersonal& change) const {
  if (change.id.is_zero()) {
    return Error{ErrorCode::value_invalid, "the change has no id"};
  }
  if (change.items.size() > playlist_items_max) {
    return Error{ErrorCode::value_invalid, "a list holds at most 10000 items: give fewer"};
  }
  if (!change.name.empty() || change.action == PersonalAction::create_playlist ||
      change.action == PersonalAction::rename_playlist) {
    if (auto named = check_new_name(change.name); !named) {
      return named;
    }
  }
  switch (target_of(change.action)) {
    case Target::marks:
      if (marks_.size() >= personal_items_max && !marks_.contains(change.item)) {
        return too_many_marks();
      }
      break;
    case Target::playlist: return check_playlist(change);
    case Target::languages: return check_languages(change.languages);
    case Target::queue:
      if (change.index != 0 && change.index >= change.items.size()) {
        return Error{ErrorCode::value_invalid, "index is past the end of the queue: count from 0"};
      }
      break;
    case Target::several: return Error{ErrorCode::value_invalid, "an import is not stored as such"};
  }
  return {};
}

Result<void> PersonalData::check(const PersonalChanged& event) const {
  const auto added =
      std::ranges::count_if(event.replaced.empty() ? event.imported : event.replaced,
                            [this](const MarkedItem& each) { return !marks_.contains(each.item); });
  if (marks_.size() + static_cast<std::size_t>(added) > personal_items_max) {
    return too_many_marks();
  }
  return event.imported.empty() && !replaces(event) ? check(event.change) : Result<void>();
}

Result<void> PersonalData::check_playlist(const ChangePersonal& change) const {
  const auto subject = subject_of(change);
  const bool creates = change.action == PersonalAction::create_playlist;
  if (creates && playlists_.size() >= playlists_max) {
    return Error{ErrorCode::value_invalid, "an account has at most 1000 playlists: delete one"};
  }
  if (!creates && !playlists_.contains(subject)) {
    return Error{ErrorCode::item_unknown,
                 "your account has no playlist with this id; playlist files are edited on disk"};
  }
  const bool is_smart =
      creates ? change.edit.rules.has_value() : !playlists_.at(subject).rules.empty();
  if (is_smart ? !change.items.empty() : change.edit.rules.has_value()) {
    return Error{ErrorCode::value_invalid,
                 "a playlist has either rules or entries of its own: create another one"};
  }
  if (auto checked = check_edit(change.edit); !checked) {
    return checked;
  }
  auto own = change.items.size();
  std::size_t others = 0;
  for (const auto& [id, playlist] : playlists_) {
    if (id != subject) {
      others += playlist.items.size();
    } else if (change.action == PersonalAction::extend_playlist) {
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

/// A play that is reported late leaves alone what has been recorded since.
void PersonalData::count_play(const ChangePersonal& change, std::int64_t at_ms) {
  auto& marks = marks_[change.item];
  ++marks.play_count;
  if (change.at_ms == 0 || at_ms >= marks.played_at_ms) {
    marks.position_ms = change.keeps_position ? marks.position_ms : 0;
    marks.played_at_ms = at_ms;
  }
}

void PersonalData::apply(const ChangePersonal& change, std::int64_t at_ms) {
  remember(change.id);
  revision_ += change.action == PersonalAction::set_position ? 0 : 1;

  const auto id = subject_of(change);
  switch (change.action) {
    case PersonalAction::favourite:
      if (auto& since = marks_[id].favourite_at_ms; since == 0) {
        since = std::max<std::int64_t>(at_ms, 1);
      }
      break;
    case PersonalAction::unfavourite: marks_[id].favourite_at_ms = 0; break;
    case PersonalAction::count_play: count_play(change, at_ms); break;
    case PersonalAction::set_position:
      marks_[id].position_ms = change.position_ms;
      marks_[id].played_at_ms = at_ms;
      break;
    case PersonalAction::create_playlist:
      playlists_.try_emplace(id, Playlist{id, trimmed_name(change.name), change.items, at_ms});
      [[fallthrough]];
    case PersonalAction::rename_playlist:
    case PersonalAction::replace_playlist:
    case PersonalAction::extend_playlist: edit_playlist(playlists_[id], change, at_ms); break;
    case PersonalAction::delete_playlist:
      playlists_.erase(id);
      marks_.erase(id);
      break;
    case PersonalAction::set_queue:
      queue_ = {change.items, change.index, change.position_ms, at_ms, change.name};
      break;
    case PersonalAction::import_marks:
    case PersonalAction::import_playlist:
    case PersonalAction::import_queue:
    case PersonalAction::import_watched:
    case PersonalAction::set_rating:
    case PersonalAction::set_watched:
    case PersonalAction::set_unwatched:
    case PersonalAction::hide_series:
    case PersonalAction::unhide_series:
    case PersonalAction::set_languages: break;
  }
  if (const auto playlist = playlists_.find(id);
      change.action != PersonalAction::set_queue && change.action != PersonalAction::set_position &&
      (playlist == playlists_.end() || playlist->second.rules.empty())) {
    taste_revision_ = revision_;
  }
  if (is_mark(change) && marks_[id] == PersonalMarks{}) {
    marks_.erase(id);
  }
}

void PersonalData::apply(const PersonalChanged& event) {
  if (event.erases) {
    *this = PersonalData(PersonalAccount{.revision = revision_ + 1, .has_all_origins = true});
    return;
  }
  stamps_.add(event.stamps);
  if (!event.followed.id.is_zero()) {
    ++revision_;
    playlists_.erase(event.followed.id);
    if (!event.followed.items.empty()) {
      playlists_.emplace(event.followed.id, event.followed);
    }
    return;
  }
  if (event.imported.empty() && event.relinks.empty() && !replaces(event)) {
    apply(event.change, event.at_ms);
    return;
  }
  taste_revision_ = ++revision_;
  if (replaces(event) && !event.change.id.is_zero()) {  // The home's own records have no id.
    remember(event.change.id);
  }
  if (event.sets_languages) {
    languages_ = event.change.languages;
  }
  for (const auto& [item, marks] : event.replaced) {
    if ((marks_[item] = marks) == PersonalMarks{}) {
      marks_.erase(item);
    }
  }
  for (const auto& [item, marks] : event.imported) {
    merge_marks(marks_[item], marks, std::max(marks_[item].play_count, marks.play_count));
  }
  successions_.put(event.succession);
  if (!event.relinks.empty()) {
    relink(event.relinks);
  }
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
}

PersonalMarks PersonalData::marks_of(const ItemId& id) const {
  const auto found = marks_.find(id);
  return found == marks_.end() ? PersonalMarks{} : found->second;
}

bool PersonalData::is_empty() const {
  return marks_.empty() && playlists_.empty() && queue_ == PlayQueue{} && languages_ == Languages{};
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
