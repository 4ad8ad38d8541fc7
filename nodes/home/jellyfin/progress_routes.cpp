// Places, plays and marks, which all of a person's players share.

#include "nodes/home/jellyfin/item_dto.hpp"
#include "nodes/home/jellyfin/routes.hpp"
#include "nodes/home/media/progress_rule.hpp"

namespace hearth::jellyfin {
namespace {

/// Apps report every few seconds, and each saved place is a write to the disk.
constexpr Millis place_step{10'000};
/// A player's last report is a little short of the end.
constexpr Millis end_slack{1000};

enum class Report : std::uint8_t { start, progress, stop };

/// What a report changes, by the rule that all players follow.
std::optional<home::PersonalChange> change_for(Call& call, const home::Item& item, Report report) {
  const std::pair session{call.in.text("PlaySessionId"), item.id};
  const Millis position(call.in.number("PositionTicks").value_or(0) / std::int64_t{ticks_per_ms});
  const Millis saved(item.context.marks.position_ms);
  const auto rule = media::progress_rule(item);
  if (report == Report::start && session.first.empty()) {
    call.app
        ->counted = {};  // Without sessions, only this tells a repeated song from its first play.
  }
  if (report == Report::start || position <= Millis{0} || call.in.flag("Failed") == true) {
    return std::nullopt;
  }
  const bool has_ended = report == Report::stop && item.duration_ms != 0 &&
                         position + end_slack >= Millis(item.duration_ms);
  const bool is_over = rule.is_played_at(position) || (has_ended && rule.counts_plays());
  if (is_over && std::exchange(call.app->counted, session) != session) {
    return home::PersonalChange{home::CountPlay{item.id}};
  }
  // A player may report its first moments before it has jumped to the saved place.
  const auto place = is_over ? Millis{0} : rule.place_at(position);
  const bool is_due = report == Report::stop ||
                      (place != Millis{0} && (call.in.flag("IsPaused") == true ||
                                              std::chrono::abs(place - saved) >= place_step));
  if (!rule.resume_from || !is_due || place == saved) {
    return std::nullopt;
  }
  return home::PersonalChange{
      home::SetPosition{item.id, static_cast<std::uint64_t>(place.count())}};
}

void record_report(const CallPtr& call, const home::Item& item, Report report) {
  const auto change = change_for(*call, item, report);
  if (!change || call->in.error()) {
    call->send_text("");
    return;
  }
  const bool counts = change->is<home::CountPlay>();
  call->app->source.record(call->server.home, *change,
                           [call, counts](const Result<home::ItemsPage>& saved) {
                             if (saved) {
                               call->send_text("");
                               return;
                             }
                             if (counts) {
                               call->app->counted = {};  // The next report tries again.
                             }
                             call->fail(saved.error());
                           });
}

Handler take_report(Report report) {
  return [report](const CallPtr& call) {
    // Versions differ in length, so the one that plays decides what a position means.
    const auto id = call->id(call->in.text("MediaSourceId").empty() ? "ItemId" : "MediaSourceId");
    if (id.is_zero()) {
      call->in.reject("ItemId is missing");
    }
    call->show(id, [call, report](const home::Item& item) { record_report(call, item, report); });
  };
}

void send_marks(const CallPtr& call) {
  call->show(call->id("id"),
             [call](const home::Item& item) { call->send(user_data_dto(*call->app, item)); });
}

template <class Command>
Handler mark() {
  return [](const CallPtr& call) {
    call->app->source.record(call->server.home, {Command{call->id("id")}},
                             [call](const Result<home::ItemsPage>& saved) {
                               if (saved) {
                                 send_marks(call);
                               } else {
                                 call->fail(saved.error());
                               }
                             });
  };
}

}  // namespace

Routes progress_routes() {
  return {
      {"POST Sessions/Playing", take_report(Report::start)},
      {"POST Sessions/Playing/Progress", take_report(Report::progress)},
      {"POST Sessions/Playing/Stopped", take_report(Report::stop)},
      {"GET UserItems/{id}/UserData", send_marks},
      {"POST UserPlayedItems/{id}", mark<home::SetWatched>()},
      {"DELETE UserPlayedItems/{id}", mark<home::SetUnwatched>()},
      {"POST UserFavoriteItems/{id}", mark<home::AddFavourite>()},
      {"DELETE UserFavoriteItems/{id}", mark<home::RemoveFavourite>()},
  };
}

}  // namespace hearth::jellyfin
