#include "nodes/home/renderer/progress_recorder.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>

namespace hearth::renderer {

namespace {

constexpr Millis position_step{10'000};
constexpr std::chrono::minutes long_track{10};

/// Before this position, a film was only sampled.
Millis resume_point_min(Millis duration) {
  return std::clamp(duration / 20, Millis(5000), Millis(60'000));
}

}  // namespace

void ProgressRecorder::save_queue() {
  home::ChangePersonal change{home::PersonalAction::set_queue};
  for (const auto& track : queue_.tracks()) {
    change.items.push_back(track.id);
  }
  if (queue_.state() != PlayState::finished) {
    change.index = static_cast<std::uint32_t>(queue_.index());
    change.position_ms = static_cast<std::uint64_t>(queue_.position().count());
  }
  record(change);
}

void ProgressRecorder::save_position() {
  const bool was_sampled = queue_.current().kind == home::ItemKind::video &&
                           queue_.position() < resume_point_min(queue_.duration());
  if (queue_.position() != saved_position_ && !was_sampled) {
    set_position(queue_.position());
  }
}

void ProgressRecorder::save_position_if_due() {
  if (std::chrono::abs(queue_.position() - saved_position_) >= position_step) {
    save_position();
  }
}

void ProgressRecorder::leave_track() {
  if (is_in_credits()) {
    count_play();
  } else if (queue_.duration() >= long_track || queue_.current().kind == home::ItemKind::video) {
    save_position();
  } else if (saved_position_ != Millis(0)) {
    set_position({});
  }
  saved_position_ = {};
}

void ProgressRecorder::stop_track() {
  is_in_credits() ? count_play() : save_position();
}

bool ProgressRecorder::is_in_credits() const {
  return queue_.current().kind == home::ItemKind::video && queue_.duration() >= long_track &&
         queue_.position() >= queue_.duration() * 9 / 10;
}

void ProgressRecorder::count_play() {
  saved_position_ = {};
  if (queue_.current().kind != home::ItemKind::image) {
    record({home::PersonalAction::count_play, queue_.current().id});
  }
}

void ProgressRecorder::set_position(Millis position) {
  saved_position_ = position;
  if (queue_.current().kind != home::ItemKind::image) {
    record({.action = home::PersonalAction::set_position,
            .item = queue_.current().id,
            .position_ms = static_cast<std::uint64_t>(position.count())});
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
