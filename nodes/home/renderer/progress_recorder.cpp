#include "nodes/home/renderer/progress_recorder.hpp"

#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/media/progress_rule.hpp"

#include <chrono>
#include <cstdint>
#include <utility>

namespace hearth::renderer {

namespace {

constexpr Millis position_step{10'000};

bool is_unseen_item(const Error& error) {
  return error.code == ErrorCode::item_unknown || error.code == ErrorCode::item_gone;
}

/// If the current entry is left out, the queue is saved at the start of the next, or else the
/// first.
home::SaveQueue without_entries(const home::SaveQueue& whole, const std::set<ItemId>& left_out) {
  auto change = whole;
  change.items.clear();
  for (std::size_t at = 0; at < whole.items.size(); ++at) {
    const bool stays = !left_out.contains(whole.items[at]);
    if (at == whole.index) {
      change.index = static_cast<std::uint32_t>(change.items.size());
      change.position_ms = stays ? whole.position_ms : 0;
    }
    if (stays) {
      change.items.push_back(whole.items[at]);
    }
  }
  if (change.index >= change.items.size()) {
    change.index = 0;
  }
  return change;
}

}  // namespace

void ProgressRecorder::begin_queue() {
  left_out_.clear();
  whole_queue_.reset();
  problem_.clear();
}

void ProgressRecorder::note_edit(const TrackList& edited, bool is_by_starter) {
  const std::set<ItemId> queued(queue_.list().ids.begin(), queue_.list().ids.end());
  for (const auto& id : edited.ids) {
    if (queued.contains(id)) {
      continue;
    }
    if (is_by_starter) {
      left_out_.erase(id);
    } else {
      left_out_.insert(id);
    }
  }
}

void ProgressRecorder::begin_track() {
  const auto& track = queue_.current();
  const auto& marks = track.context.marks;
  saved_position_ = queue_.position();
  has_place_ = marks.position_ms != 0;
  // A track that moves here from a phone late in its course has been counted there.
  const auto since_played = wall_now() - WallTime(Millis(marks.played_at_ms));
  is_counted_ = media::progress_rule(track).is_played_at(saved_position_) &&
                marks.play_count != 0 && !has_place_ && since_played < Millis(track.duration_ms);
}

void ProgressRecorder::save_queue() {
  if (queue_.current().kind != home::ItemKind::audio) {
    return;  // A film keeps a place of its own, and the person's music outlasts it.
  }
  home::SaveQueue change{queue_.list().ids};
  if (queue_.state() != PlayState::finished) {
    change.index = static_cast<std::uint32_t>(queue_.list().index);
    change.position_ms = static_cast<std::uint64_t>(queue_.position().count());
  }
  whole_queue_ = std::make_shared<home::SaveQueue>(std::move(change));
  send_queue(/*may_sift=*/true);
}

void ProgressRecorder::send_queue(bool may_sift) {
  const auto change = without_entries(*whole_queue_, left_out_);
  if (change.items.empty()) {
    return;
  }
  const auto take = [this, may_sift,
                     latest = std::weak_ptr(whole_queue_)](const Result<home::ItemsPage>& saved) {
    if (latest.expired()) {
      return;
    }
    if (may_sift && !saved && is_unseen_item(saved.error())) {
      sift_queue(0);
    } else {
      note_outcome(saved);
    }
  };
  source_.record(home_, {change}, take);
}

/// The home refuses a whole queue for one entry outside the starter's folders. This asks about each
/// entry from `index` on, and then saves the rest.
void ProgressRecorder::sift_queue(std::size_t index) {
  if (index == whole_queue_->items.size()) {
    send_queue(/*may_sift=*/false);
    return;
  }
  const auto id = whole_queue_->items[index];
  const auto take = [this, id, index,
                     latest = std::weak_ptr(whole_queue_)](const Result<home::Item>& item) {
    if (latest.expired()) {
      return;
    }
    if (!item && !is_unseen_item(item.error())) {
      note_outcome(item.error());
      return;
    }
    if (!item) {
      left_out_.insert(id);
    }
    sift_queue(index + 1);
  };
  source_.show(home_, id, take);
}

void ProgressRecorder::save_position() {
  save_if_moved_by(Millis{1});
}

void ProgressRecorder::save_position_if_due() {
  save_if_moved_by(position_step);
}

void ProgressRecorder::save_if_moved_by(Millis step) {
  const auto rule = media::progress_rule(queue_.current());
  const auto position = queue_.position();
  if (queue_.state() == PlayState::starting) {
    return;  // A track that does not play must not lose its place, or count.
  }
  if (rule.is_played_at(position)) {
    count_play();
    return;
  }
  if (!rule.resume_from || std::chrono::abs(position - saved_position_) < step) {
    return;
  }
  saved_position_ = position;
  const auto place = rule.place_at(position);
  if (std::exchange(has_place_, place > Millis{0}) || has_place_) {
    record(home::SetPosition{queue_.current().id, static_cast<std::uint64_t>(place.count())});
  }
}

void ProgressRecorder::finish_track() {
  if (media::progress_rule(queue_.current()).counts_plays()) {
    count_play();
  }
}

/// A play clears the place. Somebody who goes back from the credits has a place to clear again.
void ProgressRecorder::count_play() {
  const bool had_place = std::exchange(has_place_, false);
  if (!std::exchange(is_counted_, true)) {
    record(home::CountPlay{queue_.current().id});
  } else if (had_place) {
    record(home::SetPosition{queue_.current().id});
  }
}

void ProgressRecorder::record(const home::PersonalCommand& command) {
  source_.record(home_, {command},
                 [this](const Result<home::ItemsPage>& saved) { note_outcome(saved); });
}

void ProgressRecorder::note_outcome(const Result<home::ItemsPage>& saved) {
  problem_ =
      saved ? "" : "the position was not saved: " + std::string(explanation_of(saved.error().code));
}

}  // namespace hearth::renderer
