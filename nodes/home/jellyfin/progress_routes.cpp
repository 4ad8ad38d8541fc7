// Places, plays and marks, which all of a person's players share.

#include "messages/base/language.hpp"
#include "messages/home/personal_commands.hpp"
#include "nodes/common/support/text/time_text.hpp"
#include "nodes/home/jellyfin/item_dto.hpp"
#include "nodes/home/jellyfin/routes.hpp"
#include "nodes/home/jellyfin/source_dto.hpp"
#include "nodes/home/media/track_choice.hpp"

namespace hearth::jellyfin {
namespace {

/// A player's last report is a little short of the end.
constexpr Millis end_slack{1000};

enum class Report : std::uint8_t { start, progress, stop };

/// Several devices may share one app password. Some apps name no session.
std::string player_in(Call& call) {
  const auto session = call.in.text("PlaySessionId");
  return session.empty() ? "device " + call.in.client("deviceid") : "session " + session;
}

std::optional<home::PersonalCommand> change_for(Call& call, const home::Item& item, Report report) {
  using media::PlayMoment;
  const Millis position(call.in.number("PositionTicks").value_or(0) / std::int64_t{ticks_per_ms});
  if (report == Report::start && call.in.text("PlaySessionId").empty()) {
    // Without sessions, only this tells a repeated song from its first play.
    call.app->plays.forget(player_in(call));
  }
  if (report == Report::start || position <= Millis{0} || call.in.flag("Failed") == true) {
    return std::nullopt;
  }
  auto moment = PlayMoment::halted;
  if (report == Report::progress) {
    // A player may report its first moments before it has jumped to the saved place.
    if (position < media::progress_rule(item).resume_from.value_or(Millis{0})) {
      return std::nullopt;
    }
    moment = call.in.flag("IsPaused") == true ? PlayMoment::halted : PlayMoment::playing;
  } else if (item.duration_ms != 0 && position + end_slack >= Millis(item.duration_ms)) {
    moment = PlayMoment::ended;
  }
  return call.in.error() ? std::nullopt
                         : call.app->plays.report(player_in(call), item, position, moment);
}

/// What the person has chosen in a report. A report names the tracks that play, whoever chose them.
/// So a track counts as chosen if it has changed since the player's last report, or in the first
/// report if neither the file nor the person's languages would lead to it.
media::PlaybackChoices tracks_chosen_in(Call& call, const home::Item& film) {
  constexpr std::size_t playbacks_max = 64;
  auto& playbacks = call.app->tracks;
  if (playbacks.size() > playbacks_max) {
    playbacks.clear();
  }
  auto& last = playbacks[{player_in(call), film.id}];
  const auto is_chosen = [](auto& before, std::optional<std::int64_t> index, bool is_unusual) {
    const auto had = std::exchange(before, index);
    return had ? had != index : is_unusual;
  };
  media::PlaybackChoices choices;
  const auto sound_index = call.in.number("AudioStreamIndex");
  if (const auto at = track_at(film, TrackKind::sound, sound_index)) {
    const auto sound = media::sound_of(film, at);
    const auto is_like = [&](std::optional<std::uint32_t> other) {
      return language_tag(sound.language) == language_tag(media::sound_of(film, other).language);
    };
    const auto usual = media::preferred_sound(film, [](const auto& /*track*/) { return true; });
    const bool is_unusual = !is_like({}) && !is_like(usual);
    choices.sound = is_chosen(last[0], sound_index, is_unusual) ? at : std::nullopt;
  }
  if (const auto index = call.in.number("SubtitleStreamIndex")) {
    const auto at = track_at(film, TrackKind::subtitle, index);
    const auto track = at ? subtitle_at(film.details, *at) : home::Subtitle{};
    const bool is_unusual =
        at && !track.is_forced && !track.is_default && at != media::usual_subtitle_track(film, "");
    if (is_chosen(last[1], index, is_unusual)) {
      choices.subtitle = at;
      choices.wants_forced_only = !at;
    }
  }
  return choices;
}

Task<Answer> record_report(Call& call, Report report, const char* item_parameter) {
  // Versions differ in length, so the one that plays decides what a position means.
  const auto id = call.id(call.in.text("MediaSourceId").empty() ? item_parameter : "MediaSourceId");
  if (id.is_zero()) {
    call.in.reject("ItemId is missing");
  }
  const auto item = co_await call.show(id);
  // A player that stops may have closed its tracks already.
  const auto choices = item.kind == home::ItemKind::video && report != Report::stop
                           ? tracks_chosen_in(call, item)
                           : media::PlaybackChoices{};
  if (choices.sound || choices.subtitle || choices.wants_forced_only) {
    co_await call.record(home::SetLanguages{media::languages_choosing(item, choices)});
  }
  if (const auto command = change_for(call, item, report)) {
    if (const auto saved = co_await call.library().record({*command}).result(); !saved) {
      if (std::holds_alternative<home::CountPlay>(*command)) {
        call.app->plays.forget(player_in(call));  // The next report tries again.
      }
      co_return saved.error();
    }
  }
  co_return no_content();
}

/// `item_parameter` names the item: a member of the body, or in the older routes the path's id.
Handler take_report(Report report, const char* item_parameter = "ItemId") {
  return
      [report, item_parameter](Call& call) { return record_report(call, report, item_parameter); };
}

Task<Answer> send_marks(Call& call) {
  const auto item = co_await call.show(call.id("id"));
  co_return json_answer(user_data_dto(*call.app, item));
}

template <class Command>
Task<Answer> mark(Call& call) {
  co_await call.record(Command{call.id("id")});
  co_return co_await send_marks(call);
}

using Commands = std::vector<home::PersonalCommand>;

/// Apps state all marks, so only those that differ are changed.
Commands commands_for_marks(Parameters& in, const home::Item& item) {
  const auto& marks = item.context.marks;
  Commands commands;
  if (const auto wanted = in.flag("IsFavorite"); wanted == (marks.favourite_at_ms == 0)) {
    commands.push_back(wanted == true ? home::PersonalCommand(home::AddFavourite{item.id})
                                      : home::RemoveFavourite{item.id});
  }
  auto count = marks.play_count;
  auto saved_ms = marks.position_ms;
  if (const auto wanted = in.flag("Played"); wanted == !is_played(item)) {
    commands.push_back(wanted == true ? home::PersonalCommand(home::SetWatched{item.id})
                                      : home::SetUnwatched{item.id});
    count = wanted == true ? 1 : 0;
    saved_ms = 0;
  }
  const auto ticks = in.number("PlaybackPositionTicks");
  if (const auto place_ms = static_cast<std::uint64_t>(ticks.value_or(0)) / ticks_per_ms;
      ticks.value_or(0) < 0) {
    in.reject("PlaybackPositionTicks must not be negative");
  } else if (ticks && place_ms != saved_ms) {
    commands.emplace_back(home::SetPosition{item.id, place_ms});
  }
  if (const auto stated = in.count("PlayCount", count);
      (stated != count && stated != marks.play_count) || !in.text("Rating").empty() ||
      !in.text("Likes").empty()) {
    in.reject("Hearth takes no PlayCount, Rating or Likes from an app");
  }
  return commands;
}

/// What an app has watched offline. With its date, it gives way to what was watched since.
Task<Answer> take_marks(Call& call) {
  const auto item = co_await call.show(call.id("id"));
  constexpr std::size_t up_to_seconds = 19;
  const auto date = call.in.text("LastPlayedDate");
  const auto made_at =
      date.ends_with('Z') ? read_time(date.substr(0, up_to_seconds) + 'Z') : std::nullopt;
  // An app that sends back the date which it was given says nothing by it.
  const bool is_own = made_at && date != date_text(item.context.marks.played_at_ms);
  const auto made_at_ms = is_own ? made_at->time_since_epoch().count() : 0;
  const auto commands = commands_for_marks(call.in, item);
  for (const auto& command : commands) {
    const bool is_progress = !std::holds_alternative<home::AddFavourite>(command) &&
                             !std::holds_alternative<home::RemoveFavourite>(command);
    co_await call.record(command, is_progress ? made_at_ms : 0);
  }
  co_return co_await send_marks(call);
}

}  // namespace

Routes progress_routes() {
  return {
      {"POST Sessions/Playing", take_report(Report::start)},
      {"POST Sessions/Playing/Progress", take_report(Report::progress)},
      {"POST Sessions/Playing/Stopped", take_report(Report::stop)},
      {"POST PlayingItems/{id}", take_report(Report::start, "id")},
      {"POST PlayingItems/{id}/Progress", take_report(Report::progress, "id")},
      {"DELETE PlayingItems/{id}", take_report(Report::stop, "id")},
      {"GET UserItems/{id}/UserData", send_marks},
      {"POST UserItems/{id}/UserData", take_marks},
      {"POST UserPlayedItems/{id}", mark<home::SetWatched>},
      {"DELETE UserPlayedItems/{id}", mark<home::SetUnwatched>},
      {"POST UserFavoriteItems/{id}", mark<home::AddFavourite>},
      {"DELETE UserFavoriteItems/{id}", mark<home::RemoveFavourite>},
  };
}

}  // namespace hearth::jellyfin
