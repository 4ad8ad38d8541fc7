#include "nodes/home/renderer/progress_recorder.hpp"

#include "nodes/common/support/time_text.hpp"
#include "nodes/home/media/progress_rule.hpp"

#include <chrono>
#include <cstdint>
#include <utility>

namespace hearth::renderer {

namespace {

constexpr Millis position_step{10'000};

}  // namespace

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
  home::ChangePersonal change{.action = home::PersonalAction::set_queue,
                              .items = queue_.list().ids};
  if (queue_.state() != PlayState::finished) {
    change.index = static_cast<std::uint32_t>(queue_.list().index);
    change.position_ms = static_cast<std::uint64_t>(queue_.position().count());
  }
  record(change);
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
    record({.action = home::PersonalAction::set_position,
            .item = queue_.current().id,
            .position_ms = static_cast<std::uint64_t>(place.count())});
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
    record({home::PersonalAction::count_play, queue_.current().id});
  } else if (had_place) {
    record({home::PersonalAction::set_position, queue_.current().id});
  }
}

void ProgressRecorder::record(const home::ChangePersonal& change) {
  source_.record(home_, change, [this](const Result<home::ItemsPage>& saved) {
    problem_ =
        saved ? ""
              : "the position was not saved: " + std::string(explanation_of(saved.error().code));
  });
}

}  // namespace hearth::renderer
