#include "nodes/home/renderer/progress_recorder.hpp"

#include "messages/home/personal_commands.hpp"
#include "nodes/common/support/text/time_text.hpp"

#include <cstdint>
#include <utility>

namespace hearth::renderer {

namespace {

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

void ProgressRecorder::begin_queue(const ItemId& list) {
  list_ = list;
  left_out_.clear();
  saving_ = {};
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
  // A track that moves here from a phone late in its course has been counted there.
  const auto since_played = wall_now() - WallTime(Millis(marks.played_at_ms));
  const bool is_counted = media::progress_rule(track).is_played_at(queue_.position()) &&
                          marks.play_count != 0 && marks.position_ms == 0 &&
                          since_played < Millis(track.duration_ms);
  progress_ = {track, queue_.position(), is_counted};
}

void ProgressRecorder::save_queue() {
  if (queue_.current().kind != home::ItemKind::audio) {
    return;  // A film keeps a place of its own, and the person's music outlasts it.
  }
  home::SaveQueue change{.items = queue_.list().ids, .list = list_};
  if (queue_.state() != PlayState::finished) {
    change.index = static_cast<std::uint32_t>(queue_.list().index);
    change.position_ms = static_cast<std::uint64_t>(queue_.position().count());
  }
  saving_ = send_queue(std::move(change));
}

/// The home refuses a whole queue for one entry outside the starter's folders. This then asks about
/// each entry, and saves the rest.
Task<> ProgressRecorder::send_queue(home::SaveQueue whole) {
  for (bool is_sifted = false;; is_sifted = true) {
    const auto rest = without_entries(whole, left_out_);
    if (rest.items.empty()) {
      co_return {};
    }
    const home::PersonalChange change{rest};
    const auto saved = co_await library().record(change).result();
    if (is_sifted || saved || !media::is_missing(saved.error())) {
      note_outcome(saved);
      co_return {};
    }
    for (const auto& id : whole.items) {
      const auto item = co_await library().show(id).result();
      if (!item && !media::is_missing(item.error())) {
        note_outcome(item.error());
        co_return {};
      }
      if (!item) {
        left_out_.insert(id);
      }
    }
  }
}

void ProgressRecorder::save_position() {
  record(media::PlayMoment::halted);
}

void ProgressRecorder::save_position_if_due() {
  record(media::PlayMoment::playing);
}

void ProgressRecorder::finish_track() {
  record(media::PlayMoment::ended);
}

void ProgressRecorder::record(media::PlayMoment moment) {
  if (queue_.state() == PlayState::starting && moment != media::PlayMoment::ended) {
    return;  // A track that does not play must not lose its place, or count.
  }
  if (const auto command = progress_.advance(queue_.current(), queue_.position(), moment)) {
    library().record({*command}).then([this](const Result<home::ItemsPage>& saved) {
      note_outcome(saved);
    });
  }
}

void ProgressRecorder::note_outcome(const Result<home::ItemsPage>& saved) {
  problem_ =
      saved ? "" : "the position was not saved: " + std::string(explanation_of(saved.error().code));
}

}  // namespace hearth::renderer
