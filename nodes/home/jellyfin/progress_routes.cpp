// Places, plays and marks, which all of a person's players share.

#include "nodes/home/jellyfin/item_dto.hpp"
#include "nodes/home/jellyfin/routes.hpp"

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

void record_report(const CallPtr& call, const home::Item& item, Report report) {
  const auto command = change_for(*call, item, report);
  if (!command) {
    call->send_text("");
    return;
  }
  const bool counts = std::holds_alternative<home::CountPlay>(*command);
  const auto answer = [call, counts](const Result<home::ItemsPage>& saved) {
    if (saved) {
      call->send_text("");
      return;
    }
    if (counts) {
      call->app->plays.forget(player_in(*call));  // The next report tries again.
    }
    call->fail(saved.error());
  };
  call->app->source.record(call->server.home, {*command}, answer);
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
