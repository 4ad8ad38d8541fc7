#include "nodes/home/media/play_progress.hpp"

#include "actors/library/names/stable_hash.hpp"
#include "messages/home/personal_commands.hpp"

#include <algorithm>
#include <chrono>

namespace hearth::media {

PlayProgress::PlayProgress(const home::Item& item, Millis from, bool is_counted)
    : saved_at_(from), has_place_(item.context.marks.position_ms != 0), is_counted_(is_counted) {}

std::optional<home::PersonalCommand> PlayProgress::advance(const home::Item& item, Millis position,
                                                           PlayMoment moment) {
  const auto rule = progress_rule(item);
  const bool is_over =
      rule.is_played_at(position) || (moment == PlayMoment::ended && rule.counts_plays());
  const auto step = moment == PlayMoment::playing ? place_step : Millis{1};
  if (!is_over && (!rule.resume_from || std::chrono::abs(position - saved_at_) < step)) {
    return std::nullopt;
  }
  saved_at_ = position;
  const auto place = is_over ? Millis{0} : rule.place_at(position);
  const bool had_place = std::exchange(has_place_, place > Millis{0});
  if (is_over && !std::exchange(is_counted_, true)) {
    return home::CountPlay{item.id};  // This clears the place.
  }
  // Somebody who has gone back from the credits has a place to clear again. A song's is a bookmark.
  if (rule.resume_from && (had_place || has_place_)) {
    return home::SetPosition{item.id, static_cast<std::uint64_t>(place.count())};
  }
  return std::nullopt;
}

std::optional<home::PersonalCommand> ReportedPlays::report(std::string_view player,
                                                           const home::Item& item, Millis position,
                                                           PlayMoment moment) {
  const std::pair playback(home::stable_hash(player), item.id);
  PlayProgress progress(item, Millis(item.context.marks.position_ms),
                        std::ranges::count(counted_, playback) != 0);
  auto command = progress.advance(item, position, moment);
  if (command && std::holds_alternative<home::CountPlay>(*command)) {
    forget(player);
    if (counted_.size() == players_max) {
      counted_.pop_front();
    }
    counted_.push_back(playback);
  }
  return command;
}

void ReportedPlays::forget(std::string_view player) {
  std::erase_if(counted_,
                [key = home::stable_hash(player)](const auto& each) { return each.first == key; });
}

}  // namespace hearth::media
